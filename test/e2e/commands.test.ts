/** The real kubectl, the plugin and etcdctl accept the arguments of their steps. The objects that they name do not exist. */
import { spawn } from 'node:child_process';
import { dirname, join } from 'node:path';

import { afterAll, beforeAll, expect, test } from '@jest/globals';

import { commandLine } from '../../src/api/advice/command.ts';
import type { CommandKind } from '../../src/api/advice/command.ts';
import { clusterShell, plainShell } from '../../src/api/advice/commands/builder.ts';
import { kinds, sampleNamespace, samplesOf } from '../advice/sample-commands.ts';
import { StubShell } from '../advice/stub-shell.ts';
import { startBed } from '../testbed/bed.ts';
import type { Bed } from '../testbed/bed.ts';
import { buildEtcd } from '../testbed/build/etcd.ts';
import { installPlugin } from '../testbed/build/plugin-bundle.ts';
import { resultOf } from '../testbed/command-result.ts';
import { raftClustersServed } from './harness/setup/served.ts';
import { userEnvironment } from './plugin/shell.ts';
import type { Variables } from './plugin/shell.ts';

const root = join(import.meta.dirname, '../..');
const stubs = new StubShell();
let bed: Bed;
let env: Variables;
let etcdctl: string;

beforeAll(async () => {
  etcdctl = join(dirname(await buildEtcd('3.7', console.error)), 'etcdctl');
  bed = await startBed();
  await bed.namespace(sampleNamespace);
  await bed.kubectl(['apply', '--server-side', '-k', join(root, 'crds')]);
  await raftClustersServed(bed);
  env = { ...userEnvironment(bed, await installPlugin(bed.run.folder('plugin'))), KUBECONFIG: bed.adminKubeconfig };
}, 1_500_000);

afterAll(async () => {
  stubs.remove();
  await bed.stop();
});

/** Errors that come only after the arguments were accepted. */
const accepted = /Error from server|not found|does not exist|already exists|no objects passed|no terminal to confirm/;

/** What kubectl or the plugin says against these arguments. */
async function objectionTo(args: readonly string[]): Promise<string | undefined> {
  const child = spawn('kubectl', args, { env, cwd: root, stdio: ['ignore', 'pipe', 'pipe'] });
  const { code, stdout, stderr } = await resultOf(child, 120_000);
  const hasReport = args[0] === 'raft' && stdout !== '';
  return code === 0 || hasReport || accepted.test(stderr) ? undefined : `kubectl ${args.join(' ')}: ${stderr}`;
}

function filledIn(argument: string): string {
  return argument.replace(/=NAME(\[:KEY\])?$/, '=login');
}

/** The arguments of each call of `program` in the samples of a kind. */
function callsOf(kind: CommandKind, program: string, shell = plainShell): readonly (readonly string[])[] {
  const calls = linesOf(kind, shell).flatMap((line) => stubs.paste(line));
  return calls.filter(([name]) => name === program).map(([, ...args]) => args);
}

function linesOf(kind: CommandKind, shell = plainShell): readonly string[] {
  return [...new Set(samplesOf(kind).flatMap((command) => commandLine(command, shell) ?? []))];
}

const kindsWith = (program: string) => kinds.filter((kind) => linesOf(kind).some((line) => line.includes(program)));
const withKubectl = kindsWith('kubectl ');
const withEtcdctl = kindsWith('etcdctl ').filter((kind) => !withKubectl.includes(kind));

// The user has to add the name of a context.
test.each(withKubectl.filter((kind) => kind !== 'ChooseContext'))('%s is accepted', async (kind) => {
  const calls = callsOf(kind, 'kubectl', clusterShell([`--kubeconfig=${bed.adminKubeconfig}`]));
  expect(calls).not.toEqual([]);
  // One at a time, because the failure of the first would skip the others of its line.
  for (const args of calls) expect(await objectionTo(args.map(filledIn))).toBeUndefined();
});

/** With `--help`, etcdctl parses the flags and prints the usage of the subcommand, but contacts no server. */
async function isKnownToEtcdctl(args: readonly string[]): Promise<boolean> {
  const child = spawn(etcdctl, [...args, '--help'], { stdio: ['ignore', 'pipe', 'pipe'] });
  const { code, stdout } = await resultOf(child, 120_000);
  return code === 0 && stdout.includes(`etcdctl ${args.slice(0, 2).join(' ')} `);
}

test.each(withEtcdctl)('etcdctl knows the subcommand and the flags of %s', async (kind) => {
  const calls = callsOf(kind, 'etcdctl');
  expect(calls).not.toEqual([]);
  for (const args of calls) expect(await isKnownToEtcdctl(args)).toBe(true);
});

test.each(['member expel a', 'member add a --no-such-flag'])('etcdctl does not know %s', async (line) =>
  expect(await isKnownToEtcdctl(line.split(' '))).toBe(false),
);

test('every other kind has no command, or one for the NATS CLI', () => {
  const others = kinds.filter((kind) => !withKubectl.includes(kind) && !withEtcdctl.includes(kind));
  const programs = others.flatMap((kind) => linesOf(kind).map((line) => `${kind}: ${line.split(' ')[0]}`));
  expect(new Set(programs)).toEqual(new Set(['EvacuateStream: nats', 'MoveStream: nats', 'SetLimitsRetention: nats']));
});

test.each([
  'delete pod a --no-such-flag',
  'scale sts/a',
  'raft restart sts/a --no-such-flag',
  'raft status a --replicas=1',
])('kubectl %s is not accepted', async (line) => expect(await objectionTo(line.split(' '))).toBeDefined());
