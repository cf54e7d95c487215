/** The real kubectl and the plugin accept the arguments of every kind of step. The objects that they name do not exist. */
import { spawn } from 'node:child_process';
import { join } from 'node:path';

import { afterAll, beforeAll, expect, test } from '@jest/globals';

import { commandLine } from '../../src/api/advice/command.ts';
import { clusterShell } from '../../src/api/advice/commands/builder.ts';
import { kinds, sampleNamespace, samplesOf } from '../advice/sample-commands.ts';
import { StubShell } from '../advice/stub-shell.ts';
import { startBed } from '../testbed/bed.ts';
import type { Bed } from '../testbed/bed.ts';
import { installPlugin } from '../testbed/build/plugin-bundle.ts';
import { resultOf } from '../testbed/command-result.ts';
import { kubernetesVersion } from './harness/run/kubernetes-version.ts';
import { raftClustersServed } from './harness/setup/served.ts';
import { userEnvironment } from './plugin/shell.ts';
import type { Variables } from './plugin/shell.ts';

const root = join(import.meta.dirname, '../..');
const stubs = new StubShell();
let bed: Bed;
let env: Variables;

beforeAll(async () => {
  bed = await startBed(kubernetesVersion);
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

// The user has to add the name of a context.
test.each(kinds.filter((kind) => kind !== 'ChooseContext'))('%s is accepted', async (kind) => {
  const shell = clusterShell([`--kubeconfig=${bed.adminKubeconfig}`]);
  const lines = new Set(samplesOf(kind).flatMap((command) => commandLine(command, shell) ?? []));
  // One at a time, because the failure of the first would skip the others of its line.
  for (const [program, ...args] of [...lines].flatMap((line) => stubs.paste(line)))
    if (program === 'kubectl') expect(await objectionTo(args.map(filledIn))).toBeUndefined();
});

test.each([
  'delete pod a --no-such-flag',
  'scale sts/a',
  'raft restart sts/a --no-such-flag',
  'raft status a --replicas=1',
])('kubectl %s is not accepted', async (line) => expect(await objectionTo(line.split(' '))).toBeDefined());
