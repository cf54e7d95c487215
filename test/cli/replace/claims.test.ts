import { describe, expect, jest, test } from '@jest/globals';

import { render } from '../../../src/api/advice/message.ts';
import { previewReplacement } from '../../../src/cli/replace/plan/preview.ts';
import { readSubject } from '../../../src/cli/replace/read/subject.ts';
import { inspectTarget } from '../../../src/cli/replace/read/target.ts';
import type { Request } from '../../../src/cli/replace/request.ts';
import { etcd, statefulSet } from './fake-etcd.ts';
import type { Etcd } from './fake-etcd.ts';

/** The verdict on db-1, followed by its words. */
async function plan(store: Etcd, stated: Partial<Request> = {}): Promise<string> {
  const { session } = await etcd(store);
  jest.spyOn(session.clock, 'sleep').mockResolvedValue();
  const request = { store: ['sts/db'], pods: ['db-1'], scriptJoins: false, ...stated };
  const subject = await readSubject(session, await inspectTarget(session, statefulSet, {}), 'db-1', request);
  const { verdict, summary, notes } = previewReplacement(subject, false, false);
  return [verdict, summary, ...notes.map((note) => render(note))].join(' ');
}

const alone = { down: [1, 2], members: { 1: null, 2: null } };
const vouched = { othersHaveData: true };

function afterRemovalOf(pods: readonly string[], leaderPodUid = 'db-0'): Etcd {
  const time = '2027-01-01T00:00:00Z';
  const outcome = { result: 'Removed', answer: '200', evidence: 'not listed' };
  const removals = pods.map((pod) => ({ member: pod, pod, startedAt: time, finishedAt: time, ...outcome }));
  return { ...alone, raftCluster: { status: { leaderPodUid, removals } } };
}

describe('the others have the data', () => {
  const unstarted = { name: undefined, clientURLs: [], isLearner: true };

  test.each<readonly [string, Etcd, Partial<Request>]>([
    ['one of two omitted pods', alone, {}],
    ['both omitted pods', alone, { pods: ['db-1', 'db-2'] }],
    ['the second of two pods', { ...alone, set: { replicas: 2 } }, {}],
    ['a pod that was added and never started', { ...alone, members: { 1: unstarted, 2: null } }, {}],
    ['a RaftCluster that has seen no removal', afterRemovalOf([]), {}],
    ['a RaftCluster that has seen one of two removals', afterRemovalOf(['db-1']), {}],
    ['removals beside another leader', afterRemovalOf(['db-1', 'db-2'], 'former'), {}],
  ])('beside a sole voter, only the user can state that for %s', async (_, store, request) => {
    expect(await plan(store, request)).toMatch(/^unknown .*db-0 omits db-1.*only copies.* --others-have-data`/);
    const stated = await plan(store, { ...request, ...vouched });
    expect(stated).toMatch(/^healthy .*if what you state is true.*Not verified: you state .* the cluster has/);
    expect(stated).not.toContain('all committed data');
  });

  test("the operator's removals are evidence", async () => {
    expect(await plan(afterRemovalOf(['db-1', 'db-2']))).toMatch(/^healthy .*the operator removed db-1, db-2/);
  });

  test('one omitted pod of three needs no flag, and nothing is claimed about its volume', async () => {
    expect(await plan({ down: [1], members: { 1: null } })).toMatch(/^healthy .*what its volume holds is unknown/);
  });

  test.each<readonly [string, Etcd]>([
    ['a lost quorum', { down: [1, 2] }],
    ['an omitted pod that runs a member', { ...alone, down: [1], apart: 2 }],
    ['the operator', { ...alone, raftCluster: { health: 'False' } }],
  ])('the statement does not overrule %s', async (_, store) => {
    expect(await plan(store, vouched)).toMatch(/No quorum is verified|does not confirm the quorum/);
  });
});

describe('the empty pod will join', () => {
  const env = { ETCD_ON_K8S: 'yes', ETCD_DATA_DIR: '/data', ETCD_INITIAL_CLUSTER: 'db-0=a,db-1=b,db-2=c' };

  test.each<readonly [Etcd, RegExp]>([
    [{}, /^healthy .*is safe now\. .*that of the etcd sample/],
    [{ start: 'fixed' }, /^healthy .*is safe now\. .*sets --initial-cluster-state=existing/],
    [{ start: 'image', env }, /^healthy .*is safe now\. .*Bitnami's chart/],
    [{ start: 'founders', env: { RAFTCLUSTER_START_SCRIPT: 'joins' } }, /^healthy .*Not verified: your pod template/],
  ])('the plan for %j names its evidence', async (store, expected) => {
    expect(await plan(store)).toMatch(expected);
  });

  test('a script that mentions `member add` is unknown', async () => {
    expect(await plan({ start: 'founders' })).toMatch(/^unknown .*founded the cluster.* --script-joins`/);
    expect(await plan({ start: 'founders' }, { scriptJoins: true })).toMatch(/^healthy .*Not verified: you state/);
  });

  test('disaster recovery is named in the refusal and in the plan', async () => {
    const store = { start: 'image', env: { ...env, ETCD_DISASTER_RECOVERY: 'yes' } } as const;
    expect(await plan(store)).toMatch(/^unknown .*replaces its data with a snapshot/);
    expect(await plan(store, { scriptJoins: true })).toMatch(/^healthy .*replaces its data with a snapshot/);
  });

  test('only a second voter that a script adds stops writes', async () => {
    const chart = { start: 'image', env: { ...env, ETCD_INITIAL_CLUSTER_STATE: 'existing' } } as const;
    expect(await plan({ ...alone, ...chart }, vouched)).toMatch(/Writes stop .* over 2 minutes/);
    expect(await plan(alone, vouched)).toContain('Writes stop while the second voter joins.');
    expect(await plan(chart)).not.toContain('Writes stop');
  });
});
