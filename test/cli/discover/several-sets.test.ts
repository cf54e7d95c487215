import { execFileSync } from 'node:child_process';

import { expect, test } from '@jest/globals';

import { init } from '../../../src/cli/commands/init.ts';
import { scan } from '../../../src/cli/commands/scan.ts';
import { status } from '../../../src/cli/commands/status.ts';
import { arcLeader } from '../fakes/arc-leader.ts';
import { fakeCluster, metadataOf } from '../fakes/fake-cluster.ts';
import type { Responder } from '../fakes/fake-cluster.ts';

const db = { kind: 'StatefulSet', names: ['db'] } as const;
const refusing: Responder = () => [401, { success: false, error: 'Authentication required' }];
const named = { tokenSecret: { flag: '--token-secret', name: 'mine' } };
const secrets = [{ metadata: metadataOf('mine'), data: { token: btoa('a-token') } }];

function arcRole(role: string) {
  const variables = { ARC_CLUSTER_ENABLED: 'true', ARC_CLUSTER_ROLE: role, ARC_CLUSTER_SEEDS: 'db-0.db:9100' };
  const env = Object.entries(variables).map(([name, value]) => ({ name, value }));
  return { name: 'arc', image: 'basekick-labs/arc', env };
}

function rqliteRole(...args: readonly string[]) {
  return { name: 'rqlite', image: 'rqlite/rqlite', args: ['-disco-config={"name":"db"}', ...args] };
}

/** StatefulSet `db` with one pod, and its sibling `readers`. */
async function twoSets(responder: Responder, [main, sibling]: readonly [object, object]) {
  const statefulsets = Object.entries({ readers: sibling, db: main }).map(([name, container]) => ({
    metadata: metadataOf(name),
    spec: { replicas: 1, template: { spec: { containers: [container] } } },
    status: { replicas: 1, observedGeneration: 1 },
  }));
  return fakeCluster({ containers: [main], pods: [responder], objects: { statefulsets, secrets } });
}

const arc = [arcRole('writer'), arcRole('reader')] as const;

test('scan says where Arc has logged its token, and names every role', async () => {
  const { session, written } = await twoSets(refusing, arc);
  await scan(session, {});
  const [store = '', query] = written.out.match(/(?<=^ +)kubectl .*/gm) ?? [];
  expect(query).toBe('kubectl raft status sts/db sts/readers -n demo --token-secret=db-token');

  const [logs, filter = '', create] = store.split(' | ');
  expect([logs, create]).toEqual([
    'kubectl logs -n demo db-0 -c arc',
    'kubectl create secret generic db-token -n demo --from-file=token=/dev/stdin',
  ]);
  const input = 'starting\n\x1B[93m\x1B[1m  Admin API token: a-B_9=\x1B[0m\nstarted\n';
  expect(execFileSync('/bin/sh', ['-c', filter], { input, encoding: 'utf8' })).toBe('a-B_9=\n');
});

test('init without a token advises itself, with its guards', async () => {
  const { session, written } = await twoSets(refusing, arc);
  expect(await init(session, db, { guards: true })).toBe('unknown');
  expect(written.err).toContain('kubectl raft init --guards sts/db sts/readers -n demo --token-secret=db-token\n');
});

test.each([
  ['Arc with a wrong token', arc, named, '--token-secret'],
  ['rqlite without a password', [rqliteRole(), rqliteRole('-raft-non-voter=true')] as const, {}, '--password-secret'],
])('the advice for %s names every StatefulSet', async (_, containers, flags, flag) => {
  const { session, written } = await twoSets(refusing, containers);
  await status(session, db, flags);
  expect(written.out).toContain(`kubectl raft status sts/db sts/readers -n demo ${flag}=NAME[:KEY]\n`);
});

test('a pod outside the cluster that refuses the token is no reason to name another', async () => {
  const cluster = { containers: [arcRole('writer')], pods: [arcLeader(''), refusing], objects: { secrets } };
  const { session, written } = await fakeCluster(cluster);
  expect(await status(session, db, named)).not.toBe('healthy');
  expect(written.out).toContain('The leader accepts these credentials, and lists no member for db-1.');
  expect(written.out).not.toContain('Name valid credentials');
});

test.each([
  ['has a member', arcLeader(' {Suffrage:Nonvoter ID:readers-0 Address:readers-0.readers:9200}')],
  ['may have one', refusing],
])('init prints no manifest if a sibling that was not named %s', async (_, responder) => {
  const { session, written } = await twoSets(responder, arc);
  await expect(init(session, db, named)).rejects.toThrow(
    /leave out readers.*`kubectl raft init sts\/db sts\/readers --token-secret=mine -n demo`/,
  );
  expect(written.out).toBe('');
});

test('init leaves out a sibling that was not named and has no member', async () => {
  const { session, written } = await twoSets(arcLeader(''), arc);
  expect(await init(session, db, named)).toBe('healthy');
  expect(written.out).toMatch(/members:\n +- statefulSet: db\n +admin:/);
});
