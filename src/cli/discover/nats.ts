/** How a NATS server is configured. Flags take precedence over its configuration file, as in the server. */
import { defaultClientPort } from '../../api/spec-admin.ts';
import type { Container } from '../../controller/observe/container.ts';
import { natsStoreDirectory } from '../../controller/observe/servers.ts';
import { portIn } from './hints.ts';
import type { ClientPort, Hints } from './hints.ts';
import { settingsIn, unquoted } from './nats-config.ts';

/** Where a server without `store_dir` keeps its streams. */
const temporaryDirectory = '/tmp/nats';
/** Where the chart mounts the certificate of the client port. */
const chartCertificate = '/etc/nats-certs/nats/tls.crt';

const monitoringDisabled =
  'The configuration of NATS enables no monitor port. In the chart, set config.monitor.enabled to true.';

/** The first of these settings that the configuration file has. */
type Setting = (...paths: readonly string[]) => string | undefined;

export function natsHints(container: Container, config?: string): Hints {
  const settings = settingsIn(config ?? '');
  const setting: Setting = (...paths) => {
    const value = paths.map((path) => settings.get(path)).find((each) => each !== undefined);
    if (value?.startsWith('$') !== true) return value;
    // The server parses the value of a variable too, so it may have quotes.
    return unquoted(container.variable(value.slice(1)) ?? value);
  };
  // Only then does a missing setting have its default value.
  const isComplete = config !== undefined && !settings.keys().some((path) => /(^|\.)include$/.test(path));
  const https = flagIn(container, 'https_port', 'ms') ?? setting('https_port', 'https');
  const monitor = https ?? flagIn(container, 'http_port', 'm') ?? setting('http_port', 'monitor_port', 'http');
  const directory = setting('jetstream.store_dir', 'jetstream.storedir', 'jetstream.store', 'store_dir', 'storedir');
  return {
    port: portIn(monitor) ?? container.portNamed('monitor') ?? container.probedPort('/healthz'),
    isTls: monitor === undefined ? undefined : https !== undefined,
    ...clientHints(container, setting, isComplete),
    beforeNewUsers: loginWarning(container, setting),
    ...(natsStoreDirectory(container) === undefined && {
      dataDirectory: directory ?? (isComplete ? temporaryDirectory : undefined),
    }),
    ...(isComplete && monitor === undefined && { problem: monitoringDisabled }),
  };
}

function clientHints(container: Container, setting: Setting, isComplete: boolean): Hints {
  const cert = flagIn(container, 'tlscert') ?? setting('tls.cert_file');
  const key = flagIn(container, 'tlskey') ?? setting('tls.key_file');
  const ca = flagIn(container, 'tlscacert') ?? setting('tls.ca_file');
  const isTls =
    (cert ?? setting('tls')) !== undefined || (!isComplete && container.fileAt(chartCertificate).length > 0);
  const isFirst = isTrue(setting('tls.handshake_first', 'tls.first', 'tls.immediate'));
  const clientPort: ClientPort = {
    port:
      portIn(flagIn(container, 'port', 'p') ?? setting('port', 'listen')) ??
      container.portNamed('nats') ??
      container.portNamed('client') ??
      defaultClientPort,
    tls: isTls ? (isFirst ? 'HandshakeFirst' : 'Enabled') : 'Disabled',
  };
  const isMutual = isTrue(flagIn(container, 'tlsverify') ?? setting('tls.verify'));
  return {
    clientPort,
    ca: [ca, cert].flatMap((path) => container.fileAt(path)),
    clientCertificates: isMutual ? [{ cert: container.fileAt(cert), key: container.fileAt(key) }] : [],
  };
}

/** NATS refuses to start with a token or a single user beside other users. */
function loginWarning(container: Container, setting: Setting): string | undefined {
  const conflict = (login: string, remedy: string) =>
    `Warning: clients log in with ${login}. NATS does not start if you add other users beside it. ${remedy} (docs/stores/nats.md#add-the-users).`;
  if ((flagIn(container, 'auth') ?? setting('authorization.token')) !== undefined)
    return conflict('a token', 'Stay in Observe mode, or first give your clients a username and password');
  if ((flagIn(container, 'user') ?? setting('authorization.user', 'authorization.username')) !== undefined)
    return conflict('a single user', 'Move it into the list authorization.users in the same change');
  if (setting('authorization.auth_callout', 'authorization.auth_hook') === undefined) return undefined;
  return 'Warning: NATS uses auth callout. List every user that you add in auth_callout.auth_users too, or its login goes to your callout service.';
}

function flagIn(container: Container, ...names: readonly string[]): string | undefined {
  return names.map((name) => container.flag(name)).find((value) => value !== undefined);
}

function isTrue(value = ''): boolean {
  return /^(true|yes|on)$/i.test(value);
}
