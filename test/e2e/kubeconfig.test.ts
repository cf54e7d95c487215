/** Real kubectl, the plugin and the operator's client connect to the same servers, which must see no difference. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isatty } from 'node:tty';

import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';

import { run as runProgram } from '../../src/cli/program.ts';
import { createHttpClient } from '../../src/http/client.ts';
import { KubeClient } from '../../src/kube/kube-client.ts';
import { loadKubeConfig } from '../../src/kube/kube-config.ts';
import { pods } from '../../src/kube/resource.ts';
import { createClock } from '../../src/ports/clock.ts';
import { screen } from '../cli/report/screen.ts';
import { installPlugin } from '../testbed/build/plugin-bundle.ts';
import { buildControlPlane } from '../testbed/control-plane/build.ts';
import { RunFolder } from '../testbed/run-folder.ts';
import { clusterForms, contextForms, userForms } from './kubeconfig/field-forms.ts';
import { locationForms, savedForms } from './kubeconfig/file-forms.ts';
import { flagForms } from './kubeconfig/flag-forms.ts';
import { commonFiles, kubeconfigOf } from './kubeconfig/form.ts';
import type { Form } from './kubeconfig/form.ts';
import { Servers } from './kubeconfig/servers.ts';
import type { Arrival } from './kubeconfig/servers.ts';
import { shell, userEnvironment } from './plugin/shell.ts';
import type { Variables } from './plugin/shell.ts';

const groups = { clusterForms, userForms, contextForms, savedForms, locationForms, flagForms };
/** Milliseconds. The first run on a machine builds kubectl. */
const startTimeout = 1_500_000;
const servers = new Servers();
let run: RunFolder;
let base: Variables;
let homes = 0;

beforeAll(async () => {
  run = new RunFolder();
  const controlPlane = await buildControlPlane(console.error);
  base = userEnvironment({ controlPlane, run }, await installPlugin(run.folder('plugin')));
  await servers.start();
}, startTimeout);

afterAll(() => {
  servers.stop();
  run.remove();
});

describe.each(Object.entries(groups))('%s', (_, forms) => {
  test.each(Object.entries(forms))('%s', async (_title, form) => {
    const { env, flags, command, restore } = prepare(form);
    const record = async (client: () => Promise<string>) => {
      restore();
      return arrivalsFrom(client);
    };
    const kubectl = await record(command('kubectl port-forward pod/db-0 :2379'));
    const needsProcess = form.needsOwnProcess === true || form.typed !== undefined;
    // A process for every form would take several times as long. An exec plugin must not find the test's terminal.
    const plugin = await record(
      needsProcess || isatty(0) ? command('kubectl raft status sts/db') : async () => runPlugin(flags, env),
    );
    const isForOperator = !form.flags && !needsProcess;
    const ours = [plugin, ...(isForOperator ? [await record(async () => readAsOperator(env))] : [])];

    const { refused } = form;
    const tunnels = form.tunnelLikeRequests ? kubectl.requests : kubectl.tunnels;
    const arrivals = refused ? [] : [expect.anything()];
    expect({ ...kubectl, tunnels }).toEqual({ requests: arrivals, tunnels: arrivals, output: expect.any(String) });
    for (const { requests, output } of ours) {
      expect({ requests, output }).toEqual({
        requests: kubectl.requests,
        output: expect.stringContaining(refused ?? ''),
      });
      expect(output).not.toMatch(/canary|Warning/);
    }
    expect(plugin.tunnels).toEqual(tunnels);
  });
});

test('the forms use every global flag of kubectl, except those for profiling and log flushing', async () => {
  const { stdout, stderr } = await shell('kubectl options', base);
  const listed = [...(stdout + stderr).matchAll(/^ +(?:-\w, )?(--[-\w]+)=/gm)].map(([, flag]) => flag);
  const forms = Object.values(groups).flatMap((group) => Object.values(group));
  const used = new Set(forms.flatMap(({ flags = [] }) => flags.map((flag) => flag.split('=')[0])));
  expect(listed.filter((flag) => !used.has(flag))).toEqual(['--log-flush-frequency', '--profile', '--profile-output']);
});

/** Writes the form's files into a new home folder. */
function prepare(form: Form) {
  const home = run.folder(`home-${++homes}`);
  const fill = (text: string): string =>
    text.replaceAll(/\{(home|main|other|named|chained|plain|\w+Proxy)\}/g, (_, name: 'home' | 'main') =>
      name === 'home' ? home : String(servers.port(name)),
    );
  const write = (path: string, content: string | Buffer): void => {
    mkdirSync(dirname(join(home, path)), { recursive: true });
    writeFileSync(join(home, path), content, { mode: 0o700 });
  };
  const { save = (text: string) => text, flags = [], typed } = form;
  for (const [path, text] of Object.entries({ ...commonFiles, ...form.files })) write(path, fill(text));
  // kubectl saves a renewed token in the file.
  const restore = (): void => write('.kube/config', save(fill(kubeconfigOf(form))));
  write('typed', typed ?? '');
  const variables = Object.entries(form.env ?? {}).map(([name, value]): [string, string] => [name, fill(value)]);
  const env = { HOME: home, PATH: `${home}/bin:${base['PATH']}`, COLUMNS: '1000', ...Object.fromEntries(variables) };
  const command = (start: string) => async (): Promise<string> => {
    const line = [start, ...flags.map((flag) => `'${fill(flag)}'`)].join(' ');
    const { stdout, stderr } = await shell(typed === undefined ? line : `script -qec "${line}" /dev/null <typed`, env);
    return stdout + stderr;
  };
  return { env, flags: flags.map(fill), command, restore };
}

async function runPlugin(flags: readonly string[], env: Variables): Promise<string> {
  const { terminal, written } = screen();
  await runProgram(['status', 'sts/db', ...flags], { terminal, clock: createClock(), env });
  return written.out + written.err;
}

async function readAsOperator(env: Variables): Promise<string> {
  let client: KubeClient | undefined;
  try {
    const connection = await loadKubeConfig(undefined, env);
    client = new KubeClient(connection, createHttpClient, createClock());
    await client.get(pods, { namespace: connection.namespace ?? 'default', name: 'db-0' });
    return '';
  } catch (error) {
    return String(error);
  } finally {
    await client?.close();
  }
}

/** The distinct ways in which a client's requests and tunnels arrived. */
async function arrivalsFrom(client: () => Promise<string>) {
  servers.reset();
  const output = await client();
  const distinct = (all: readonly Arrival[]) => [
    ...new Map(all.map((each) => [JSON.stringify(Object.entries(each).toSorted(byName)), each])).values(),
  ];
  return { output, requests: distinct(servers.requests), tunnels: distinct(servers.tunnels) };
}

function byName([one]: [string, unknown], [other]: [string, unknown]): number {
  return one.localeCompare(other);
}
