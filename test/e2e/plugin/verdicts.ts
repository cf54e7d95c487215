import { expect } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';

import { blocksOf } from '../../documents/pages.ts';
import { arcCluster } from '../../testbed/arc-cluster.ts';
import { etcdCluster } from '../../testbed/etcd-cluster.ts';
import { EtcdNode } from '../../testbed/etcd-node.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { etcdVersion } from '../harness/run/etcd-version.ts';
import type { User } from './user.ts';

/** The path of a new user on real etcd, which the quickstart shows: preview, dead voters, `init`, removal. */
export async function deadVoters(user: User): Promise<void> {
  const { namespace, site } = user;
  await user.apply(etcdCluster({ namespace, name: 'etcd', replicas: 5, version: etcdVersion }));
  await user.ready('etcd', 5);
  const node = new EtcdNode(user.addressOf('etcd-0'));
  await waitUntil('etcd-0 to lead', { timeout: 30_000 }, async () => {
    if ((await node.leader()) === 'etcd-0') return true;
    await new EtcdNode(user.addressOf(await node.leader())).transferLeadershipTo('etcd-0');
    return false;
  });
  expect((await user.until('kubectl raft status sts/etcd', 'Healthy. Tolerates 2 pod failures.')).code).toBe(0);
  const safe = await user.until('kubectl raft status sts/etcd --replicas=3', 'Scaling etcd to 3 keeps quorum.');
  expect(safe).toMatchObject({ code: 0, stdout: expect.stringContaining('Fault tolerance is 0, and 1 once') });
  const unsafe = await user.until('kubectl raft status sts/etcd --replicas 2', 'in one step is 3.');
  expect(unsafe).toMatchObject({ code: 1, stdout: expect.stringContaining('Scaling etcd to 2 loses quorum.') });

  await user.scale('etcd', 3);
  const found = await user.until('kubectl raft status sts/etcd', '2 dead voters. One more failure breaks quorum.');
  const shown = blocksOf('docs/quickstart.md').find(({ language }) => language === 'text');
  // Under load, leadership may have moved. The version depends on the run, and the test bed has one node.
  const roles = (text: string) =>
    text
      .replaceAll(/node-\d/g, 'node-1')
      .replaceAll('leader  ', 'follower')
      .replaceAll(/3\.\d+\.\d+ +/g, '3.x ')
      .trim();
  // This user lacks an optional permission.
  const [before = '', after] = found.stdout.split(/Could not read the PVCs\.\s[^.]+\.\n/);
  expect(roles(`${before}${after}`)).toBe(roles(shown?.text ?? ''));
  expect(found).toMatchObject({ code: 1, stderr: '' });
  expect(await node.voters()).toHaveLength(5);

  await site.operator();
  const [init, leaveObserve = ''] = found.stdout.match(/(?<=^ {4})kubectl .*/gm) ?? [];
  const applied = await user.run(`${init} | kubectl apply -f -`, user.asAdmin);
  expect(applied.stderr).toContain('3 of 3 pods responded with these settings. 2 dead voters.');
  const log = site.bed.run.file(`${namespace}-watch.log`);
  const args = ['-c', 'exec kubectl raft status etcd -w'];
  const watch = site.bed.processes.start({ name: 'watch', file: '/bin/sh', args, env: user.env, log });
  const watched = async (pattern: RegExp) =>
    waitUntil(`${pattern.source} in ${log}`, { timeout: 90_000 }, () => pattern.test(readFileSync(log, 'utf8')));
  await watched(/etcd-4 +voter +scaled away +dead +Settling/);
  expect((await user.run('kubectl raft status etcd')).code).toBe(1);
  await user.run(`kubectl patch raft etcd --type=merge -p '{"spec":{"removal":{"delay":"10s"}}}'`, user.asAdmin);
  await user.run(leaveObserve, user.asAdmin);
  await watched(/Healthy\. Tolerates 1 pod failure\.[^]*\netcd-3 +Removed +\d+[ms]\w*\netcd-4 +Removed +\d+[ms]\w*\n/);
  await watch.stop(5000);
  const { stdout, code } = await user.until('kubectl raft status raft/etcd -o yaml', 'verdict: healthy');
  expect([code, parse(stdout)]).toMatchObject([
    0,
    { voters: 3, deadVoters: 0, removals: [{ pod: 'etcd-3' }, { pod: 'etcd-4' }] },
  ]);
}

/** A member is dead only if its pod was scaled away and is gone. */
export async function unreachable(user: User): Promise<void> {
  const { namespace, site } = user;
  const { agent } = site.bed;
  const { faults } = agent.portForward;
  const sets = ['arc', 'other'].flatMap((name) => arcCluster({ namespace, name, replicas: name === 'arc' ? 5 : 1 }));
  await user.apply(sets);
  await Promise.all([user.ready('arc', 5), user.ready('other', 1)]);
  await user.report('sts/arc', 'Healthy. Tolerates 2 pod failures.');

  // Longer than the operator waits for a slow pod, and longer than it considers a response fresh.
  faults.set(`${namespace}/arc-3`, { delay: 2500 });
  await user.report('sts/arc', 'Healthy. Tolerates 2 pod failures.');
  for (const ordinal of [0, 1, 2, 3, 4]) faults.set(`${namespace}/arc-${ordinal}`, { delay: 700 });
  await user.report('sts/arc', 'Healthy. Tolerates 2 pod failures.');

  for (const ordinal of [0, 1, 2, 3, 4]) faults.set(`${namespace}/arc-${ordinal}`, { hangs: true });
  const scan = await user.until('kubectl raft scan', /^other +Arc +1 +1 +0 +0 +Healthy\./m);
  expect(scan.code).toBe(2);
  expect(scan.stdout).toMatch(/^arc +Arc +- +- +- +- +Cannot verify/m);
  expect(scan.stdout).toContain('Port forwarding failed');
  for (const ordinal of [0, 1, 2, 3, 4]) faults.delete(`${namespace}/arc-${ordinal}`);

  await agent.killAndStayDown(`${namespace}/arc-1`);
  const down = await user.until('kubectl raft status sts/arc', /1 member not live\. Tolerates 1 [^]*arc-1: Container/);
  expect(down.code).toBe(1);
  await user.until('kubectl raft status sts/arc --replicas=3', 'to 3 loses quorum.');
  expect(
    (await user.until('kubectl raft status sts/other --port=2999', 'Nothing listens on localhost:2999')).code,
  ).toBe(2);

  agent.neverConfirmDeletion(`${namespace}/arc-4`);
  await site.bed.kube.scale(namespace, 'arc', 4);
  await user.until('kubectl raft status sts/arc', /1 member unknown[^]*arc-4 +voter +Terminating +unknown/);
  agent.confirmDeletion(`${namespace}/arc-4`);
  const gone = await user.until(
    'kubectl raft status sts/arc',
    '1 dead voter. 1 member not live. One more failure breaks',
  );
  expect(gone.code).toBe(1);

  await site.bed.kube.scale(namespace, 'arc', 1);
  const lost = await user.until('kubectl raft status sts/arc', 'Quorum is lost. 4 dead voters.');
  expect(lost).toMatchObject({ code: 1, stdout: expect.stringMatching(/kubectl get pvc[^]*kubectl scale/) });
}
