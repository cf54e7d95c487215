import { parseArgs } from 'node:util';

import { z } from 'zod';

import { durationPattern, parseDuration } from './api/duration.ts';
import type { LeaseTimes } from './kube/lease-elector.ts';

/** `:8081` (every address, IPv6 or not), `127.0.0.1:8081`, `[::1]:8081` */
const hostAndPort = /^\[?([^[\]]*)\]?:([0-9]{1,5})$/;

/** A bare port listens on every address. */
const address = z
  .string()
  .transform((text) => (/^[1-9][0-9]*$/.test(text) ? `:${text}` : text))
  .pipe(
    z
      .string()
      .regex(hostAndPort, 'must be [HOST]:PORT, such as :8081')
      .refine((text) => Number(hostAndPort.exec(text)?.[2]) <= 65_535, 'the port must be at most 65535'),
  );

/** An address, or `0` to disable the server, as in controller-runtime. */
function disabledOr(enabled: typeof address) {
  return z.union([z.literal(['', '0']), enabled], { error: 'must be [HOST]:PORT, such as :8080, or 0' });
}

/** Milliseconds. */
const duration = z.string().regex(durationPattern, 'must be a duration such as 15s or 1m').transform(parseDuration);

const quantityPattern = /^(\d+(?:\.\d+)?) ?(?:([KMGT])(i?))?B?$/i;

/** Bytes, from a Kubernetes quantity (`512Mi`, `1G`) or GOMEMLIMIT syntax (`512MiB`). */
const bytes = z
  .string()
  .regex(quantityPattern, 'must be an amount of memory such as 512Mi or 1Gi')
  .transform((text) => {
    const [, amount, prefix = ' ', binary] = quantityPattern.exec(text) ?? [];
    return Number(amount) * (binary ? 1024 : 1000) ** ' KMGT'.indexOf(prefix.toUpperCase());
  })
  .refine((amount) => amount >= 2 ** 20, 'must be at least 1Mi. Add a unit, as in 512Mi');

/** Accepts the spellings of Go, which most operators use, and of YAML. */
const boolean = z
  .string()
  .toLowerCase()
  .pipe(z.enum(['true', 't', '1', 'yes', 'on', 'false', 'f', '0', 'no', 'off'], { error: 'must be true or false' }))
  .transform((text) => ['true', 't', '1', 'yes', 'on'].includes(text));

const logLevel = z
  .string()
  .toLowerCase()
  .transform((text) => (text === 'warning' ? 'warn' : text))
  .pipe(z.enum(['debug', 'info', 'warn', 'error']));

/** The host name is truncated to this length, so that it and a UUID fit in the fields that store an identity. */
const maxHostLength = 200;

/** The factor by which jitter may lengthen the retry period. */
const maxJitter = 1.2;

const flags = {
  kubeconfig: {
    argument: 'FILE',
    help: 'Path to a kubeconfig (default: $KUBECONFIG, ~/.kube/config, or the pod service account)',
    schema: z.string().min(1).optional(),
  },
  namespace: {
    argument: 'NAME',
    help: 'Namespace to watch (default: all)',
    schema: z.string().min(1).optional(),
  },
  'leader-elect': {
    argument: 'true|false',
    help: 'Use a Lease to elect one active replica (default: true)',
    schema: boolean.default(true),
  },
  'leader-elect-namespace': {
    argument: 'NAME',
    help: 'Namespace of the Lease (default: that of the pod or the kubeconfig context)',
    schema: z.string().min(1).optional(),
  },
  'leader-elect-lease-duration': {
    argument: 'DURATION',
    help: 'How long standby replicas wait before taking over an unrenewed Lease (default: 15s)',
    schema: duration.default(15_000),
  },
  'leader-elect-renew-deadline': {
    argument: 'DURATION',
    help: 'How long the leader keeps retrying a renewal. Increase for a slow API server (default: 10s)',
    schema: duration.default(10_000),
  },
  'leader-elect-retry-period': {
    argument: 'DURATION',
    help: 'Interval between attempts to acquire or renew the Lease (default: 2s)',
    schema: duration.default(2_000),
  },
  'health-address': {
    argument: '[HOST]:PORT',
    help: 'Address for /livez and /readyz. Port 0 picks a free port (default: :8081)',
    schema: address.default(':8081'),
  },
  'metrics-address': {
    argument: '[HOST]:PORT|0',
    help: 'Address for /metrics, or 0 to disable (default: :8080)',
    schema: disabledOr(address).default(':8080'),
  },
  'ui-address': {
    argument: '[HOST]:PORT|0',
    help: 'Address for the unauthenticated status page, or 0 to disable (default: 0)',
    schema: disabledOr(address).default('0'),
  },
  'memory-limit': {
    argument: 'QUANTITY',
    help: "Memory limit that bounds open connections and responses (default: the container's limit, or 512Mi)",
    schema: bytes.optional(),
  },
  'log-level': {
    argument: 'LEVEL',
    help: 'Log level: debug, info, warn or error (default: info)',
    schema: logLevel.default('info'),
  },
} as const;

type Flags = { [name in keyof typeof flags]: z.output<(typeof flags)[name]['schema']> };

interface Address {
  readonly host: string;
  readonly port: number;
}

export interface Options {
  readonly kubeconfig: string | undefined;
  readonly namespace: string | undefined;
  readonly leaderElect: boolean;
  readonly leaderElectNamespace: string | undefined;
  readonly leaseTimes: LeaseTimes;
  readonly healthAddress: Address;
  /** Undefined if metrics are disabled. */
  readonly metricsAddress: Address | undefined;
  /** Undefined if the status page is disabled. */
  readonly uiAddress: Address | undefined;
  /** Bytes. If undefined, the container's limit applies. */
  readonly memoryLimit: number | undefined;
  readonly logLevel: 'debug' | 'info' | 'warn' | 'error';
  /** Report missing prerequisites and exit. */
  readonly check: boolean;
  /** The pod name or host name that identifies this process. */
  readonly host: string;
}

/** Reads flags, then `RAFTCLUSTER_` variables (`RAFTCLUSTER_LOG_LEVEL` for `--log-level`). Errors name the flag. */
export function readOptions(
  argv: readonly string[],
  env: Readonly<Record<string, string | undefined>>,
): Options | 'help' | 'version' {
  const { values } = parseArgs({
    args: argv.map((word, index) => (isBare(word, argv[index + 1]) ? `${word}=true` : word)),
    options: {
      help: { type: 'boolean', short: 'h' },
      version: { type: 'boolean' },
      check: { type: 'boolean' },
      ...Object.fromEntries(Object.keys(flags).map((name) => [name, { type: 'string' as const }])),
    },
  });
  const given: Readonly<Record<string, unknown>> = values;
  if (given['help'] === true) return 'help';
  if (given['version'] === true) return 'version';
  const read = z
    .object(Object.fromEntries(Object.entries(flags).map(([name, { schema }]) => [name, schema])))
    .safeParse(
      Object.fromEntries(Object.keys(flags).map((name) => [name, given[name] ?? (env[variableOf(name)] || undefined)])),
    );
  if (!read.success) {
    throw new Error(read.error.issues.map(({ path, message }) => `--${path.join('.')}: ${message}`).join('; '));
  }
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- zod forgets the keys of an object built from entries
  const checked = read.data as Flags;
  return {
    kubeconfig: checked.kubeconfig,
    namespace: checked.namespace,
    leaderElect: checked['leader-elect'],
    leaderElectNamespace: checked['leader-elect-namespace'],
    leaseTimes: leaseTimesOf(checked),
    healthAddress: addressOf(checked['health-address']),
    metricsAddress: optionalAddress(checked['metrics-address']),
    uiAddress: optionalAddress(checked['ui-address']),
    memoryLimit: checked['memory-limit'],
    logLevel: checked['log-level'],
    check: given['check'] === true,
    host: (env['POD_NAME'] || env['HOSTNAME'] || 'raftcluster-operator').slice(0, maxHostLength),
  };
}

/** Whether this is `--leader-elect` without a value, as in the manifests of many operators. */
function isBare(word: string, next = '-'): boolean {
  return word === '--leader-elect' && next.startsWith('-');
}

/** Like client-go, throws if two processes could lead at once or the leader would have no time to renew. */
function leaseTimesOf(flag: Flags): LeaseTimes {
  const leaseDuration = flag['leader-elect-lease-duration'];
  const renewDeadline = flag['leader-elect-renew-deadline'];
  const retryPeriod = flag['leader-elect-retry-period'];
  if (leaseDuration <= renewDeadline)
    throw new Error('--leader-elect-lease-duration: must be longer than --leader-elect-renew-deadline');
  if (retryPeriod <= 0 || renewDeadline <= retryPeriod * maxJitter)
    throw new Error(
      '--leader-elect-renew-deadline: must be longer than 1.2 times --leader-elect-retry-period, which must not be 0',
    );
  return { leaseDuration, renewDeadline, retryPeriod };
}

function addressOf(text: string): Address {
  const [, host = '', port = ''] = hostAndPort.exec(text) ?? [];
  return { host, port: Number(port) };
}

function optionalAddress(text: string): Address | undefined {
  return ['', '0'].includes(text) ? undefined : addressOf(text);
}

function variableOf(flag: string): string {
  return `RAFTCLUSTER_${flag.toUpperCase().replaceAll('-', '_')}`;
}

export function helpText(): string {
  const rows = [
    ...Object.entries(flags).map(([name, { argument, help }]) => [`--${name} ${argument}`, help] as const),
    ['--check', 'Check the API server, CRD and permissions, then exit with 0 on success or 1 on failure'],
    ['--version', 'Print the version and exit'],
  ] as const;
  const width = Math.max(...rows.map(([flag]) => flag.length));
  return [
    'raftcluster-operator: removes dead voters from Raft clusters and scales them safely',
    '',
    ...rows.map(([flag, help]) => `  ${flag.padEnd(width)}  ${help}`),
    '',
    'Flags that take a value can also be set in the environment, for example RAFTCLUSTER_LOG_LEVEL for --log-level.',
    '',
  ].join('\n');
}
