import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';

import { admitOperatorPods } from '../../documents/operator-pods.ts';
import { arcCluster } from '../../testbed/arc-cluster.ts';
import type { Bed } from '../../testbed/bed.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { raftClustersServed } from '../harness/setup/served.ts';
import { shell } from '../plugin/shell.ts';
import { GuardedStore, isReady } from './guarded-store.ts';
import { Installation } from './installation.ts';

const run = promisify(execFile);
/** Makes Node.js report an unsupported version. */
const olderNode = 'data:text/javascript,Object.defineProperty(process, "versions", { value: { node: "22.1.0" } })';

/**
 * Installs the npm package from `source`, a file or a git URL. Its CRD and command must remove a dead voter, and the
 * command must reject an old Node.js with a clear message.
 */
export async function byNpm(bed: Bed, source: string): Promise<void> {
  const folder = bed.run.folder('npm');
  // Asynchronous, because the test bed's node agent runs in this process and must not be blocked.
  await run('npm', ['install', '--prefer-offline', '--silent', `--prefix=${folder}`, source], { cwd: folder });
  const command = join(folder, 'node_modules/.bin/raftcluster-operator');
  assert.match(refusal(command), /^raftcluster-operator: Node.js 24 or newer is required/);
  assert.match(refusal(join(dirname(command), 'kubectl-raft')), /^error: Node.js 24 or newer is required/);
  await findsDeadVoter(bed, [dirname(command), dirname(process.execPath)]);

  const store = await GuardedStore.start(bed, 'by-npm', 4);
  const operator = new Installation(bed, store.namespace);
  await operator.kubectl('apply', '--server-side', '-k', join(folder, 'node_modules/raftcluster-operator/crds'));
  await raftClustersServed(bed);
  const flags = { kubeconfig: bed.adminKubeconfig, namespace: store.namespace, 'leader-elect': 'false' };
  const addresses = { 'health-address': '127.0.0.1:0', 'metrics-address': '0' };
  const running = bed.processes.start({
    name: 'raftcluster-operator',
    file: command,
    args: Object.entries({ ...flags, ...addresses }).map(([flag, value]) => `--${flag}=${value}`),
    env: { PATH: `${dirname(process.execPath)}:${process.env['PATH'] ?? ''}` },
    log: bed.run.file('by-npm.log'),
  });
  await removesDeadVoter(store);
  running.signal('SIGTERM');
  assert.deepEqual(await running.exited, { code: 0, signal: null }, running.logTail());
  await store.end();
}

/** `kubectl raft` works with only kubectl and these folders on the PATH. */
export async function findsDeadVoter(bed: Bed, folders: readonly string[]): Promise<void> {
  const namespace = await bed.namespace('by-plugin');
  const env = {
    PATH: [...folders, dirname(bed.controlPlane.kubectl)].join(':'),
    HOME: bed.run.folder('home'),
    KUBECONFIG: bed.adminKubeconfig,
  };
  const shows = async (text: string) =>
    waitUntil(text, { timeout: 60_000, interval: 1000 }, async () => {
      const { stdout, stderr } = await shell(`kubectl raft status sts/arc -n ${namespace}`, env);
      assert.ok(stdout.includes(text), stdout + stderr);
      return true;
    });
  await bed.kube.apply(arcCluster({ namespace, name: 'arc', replicas: 3, leave: 'none' }));
  await shows('Voters 3, live 3');
  await bed.kube.scale(namespace, 'arc', 2);
  await shows('1 dead voter.');
  await bed.kube.scale(namespace, 'arc', 0);
}

/** `kubectl apply -k` installs a folder of `config/` from a git URL with a tag. */
export async function byGitUrl(bed: Bed): Promise<void> {
  const repository = bed.run.folder('repository');
  for (const folder of ['config', 'crds']) cpSync(folder, join(repository, folder), { recursive: true });
  const git = (...args: readonly string[]) => execFileSync('git', args, { cwd: repository, stdio: 'ignore' });
  git('init');
  git('add', '.');
  git('-c', 'user.name=test', '-c', 'user.email=test@example.com', 'commit', '--message=All');
  git('tag', 'v0.1.0');

  admitOperatorPods(bed);
  const store = await GuardedStore.start(bed, 'by-git-url', 4);
  const operator = new Installation(bed, store.namespace);
  const url = `file://${repository}//config/namespaced?ref=v0.1.0&timeout=50s`;
  await Promise.all([operator.kubectl('apply', '-n', store.namespace, '-k', url), operator.identify()]);
  // `config/namespaced` has no CRD, so wait until the concurrent npm test installs it.
  await operator.kubectl('wait', '--for=create', 'crd/raftclusters.raftcluster.dev', '--timeout=50s');
  await removesDeadVoter(store);
  await store.end();
}

async function removesDeadVoter(store: GuardedStore): Promise<void> {
  await store.guard();
  await store.scaleTo(3);
  await store.becomes('three voters', (status) => status.voters === 3 && isReady(status));
  assert.deepEqual(await store.voters(), ['arc-0', 'arc-1', 'arc-2']);
}

/** The command's error message on a Node.js that is too old. */
function refusal(command: string): string {
  try {
    execFileSync(process.execPath, [`--import=${olderNode}`, command], { encoding: 'utf8', stdio: 'pipe' });
    return 'nothing';
  } catch (error) {
    return String((error as { readonly stderr?: string }).stderr);
  }
}
