import { expect, test } from '@jest/globals';

import { status } from '../../../src/cli/commands/status.ts';
import { arcLeader } from '../fakes/arc-leader.ts';
import { fakeCluster, metadataOf } from '../fakes/fake-cluster.ts';
import type { Responder } from '../fakes/fake-cluster.ts';

const refusing: Responder = () => [401, { success: false, error: 'Authentication required' }];

function specWith(variables: Readonly<Record<string, string>>, more: object = {}) {
  const all = { ARC_CLUSTER_ENABLED: 'true', ARC_CLUSTER_SEEDS: 'db-0.db:9100', ...variables };
  const env = Object.entries(all).map(([name, value]) => ({ name, value }));
  return { containers: [{ name: 'arc', image: 'basekick-labs/arc', env, ...more }] };
}

const compactor = { ARC_CLUSTER_ROLE: 'compactor' };
const time = '2027-01-31T12:00:00Z';

const raftCluster = {
  metadata: metadataOf('main'),
  spec: { store: { type: 'Arc' }, members: [{ statefulSet: 'db' }, { statefulSet: 'cc' }] },
  status: {
    observedGeneration: 1,
    leader: 'db-0',
    voters: 1,
    liveVoters: 1,
    quorum: 1,
    members: [
      {
        id: 'db-0',
        suffrage: 'Voter',
        statefulSet: 'db',
        ordinal: 0,
        live: true,
        verdict: 'Keep',
        reason: 'InRange',
        since: time,
        message: '-',
      },
    ],
    absentees: [{ pod: 'cc-1', why: 'Unauthorized', message: 'HTTP 401' }],
    conditions: ['Ready', 'QuorumHealthy'].map((type) => ({
      type,
      status: 'True',
      reason: 'Healthy',
      message: '-',
      observedGeneration: 1,
      lastTransitionTime: time,
    })),
  },
};

/** The writer db-0 leads, and cc-1 of another StatefulSet refuses the token. */
async function statusOf(kind: 'StatefulSet' | 'RaftCluster', spec: object, others = '') {
  const sets = [
    ['db', specWith({})],
    ['cc', spec],
  ] as const;
  const statefulsets = sets.map(([name, template], start) => ({
    metadata: metadataOf(name),
    spec: { replicas: 1, ordinals: { start }, template: { spec: template } },
    status: { replicas: 1, observedGeneration: 1 },
  }));
  const pods = sets.map(([name, own], ordinal) => ({
    metadata: {
      ...metadataOf(`${name}-${ordinal}`),
      ownerReferences: [{ kind: 'StatefulSet', name, uid: name, controller: true }],
    },
    spec: own,
    status: { phase: 'Running', podIP: `127.0.0.${ordinal + 1}` },
  }));
  const secrets = [{ metadata: metadataOf('mine'), data: { token: btoa('a-token') } }];
  const objects = { statefulsets, pods, secrets, raftclusters: kind === 'RaftCluster' ? [raftCluster] : [] };
  const { session, written } = await fakeCluster({ containers: [], pods: [arcLeader(others), refusing], objects });
  const verdict = await (kind === 'RaftCluster'
    ? status(session, { kind, names: ['main'] }, {})
    : status(session, { kind, names: ['db', 'cc'] }, { tokenSecret: { flag: '--token-secret', name: 'mine' } }));
  return { verdict, out: written.out };
}

test.each(['StatefulSet', 'RaftCluster'] as const)(
  'a compactor that cannot join leaves the verdict on a %s to the members',
  async (kind) => {
    const { verdict, out } = await statusOf(kind, specWith(compactor));
    expect([verdict, out]).toEqual(['healthy', expect.stringContaining('cc-1 is not configured to join')]);
    expect(out).not.toMatch(/Cannot query|Name valid|401/);
  },
);

test.each([
  ['is a writer', specWith({ ARC_CLUSTER_ROLE: 'writer' })],
  ['is a reader', specWith({ ARC_CLUSTER_ROLE: 'reader' })],
  ['has a Raft address', specWith({ ...compactor, ARC_CLUSTER_RAFT_ADVERTISE_ADDR: 'cc-1.cc:9200' })],
  ['may bootstrap', specWith({ ...compactor, ARC_CLUSTER_RAFT_BOOTSTRAP: 'true' })],
  ['gets its Raft settings from a script', specWith(compactor, { args: ['export ARC_CLUSTER_RAFT_BOOTSTRAP=true'] })],
  ['has variables that the plugin does not see', specWith(compactor, { envFrom: [{ secretRef: { name: 'more' } }] })],
])('the verdict is unknown if the pod that refuses %s', async (_, spec) => {
  expect((await statusOf('StatefulSet', spec)).verdict).toBe('unknown');
  expect((await statusOf('RaftCluster', spec)).verdict).toBe('unknown');
});

test.each(['cc-1', 'elsewhere'])('the verdict is unknown if the compactor may be the member %s', async (id) => {
  const { verdict, out } = await statusOf(
    'StatefulSet',
    specWith(compactor),
    ` {Suffrage:Nonvoter ID:${id} Address:a:9200}`,
  );
  expect([verdict, out]).toEqual(['unknown', expect.not.stringContaining('not configured to join')]);
});
