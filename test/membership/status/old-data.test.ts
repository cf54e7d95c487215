import { describe, expect, test } from '@jest/globals';

import type { View } from '../../../src/membership/model/evidence.ts';
import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';
import { provenBy } from '../proof.ts';
import type { Proof } from '../proof.ts';

/** Of four voters the last was removed; its pod is wanted again, and ends each time it is started. */
function returned(proof: Proof = 'vouched', claims: readonly string[] = ['data']): Cluster {
  const world = provenBy(proof, () => cluster().set('etcd', { claims }).voters(4).settled());
  world.send();
  world.notMember('etcd-3').pass();
  return world.scale('etcd', 4).hangs('etcd-3');
}

/** The status names the pod as one that is no member, and says this of it. */
function told(world: Cluster): string | undefined {
  return world.pass().status.absentees?.map(({ pod, why, message }) => `${pod} ${why}: ${message}`)[0];
}

const silent = 'etcd-3 Unreachable: no answer within 5 s';
const copyFirst = 'If it ends again and again because it was removed from the store: keep a copy of';

test('the one claim to delete is named, and the cluster is not in sync, when the operator has removed the member', () => {
  const world = returned();
  expect(told(world)).toBe(
    'etcd-3 OldData: A member that ran here was removed and cannot return on its old data: ' +
      'delete PersistentVolumeClaim data-etcd-3, then the pod.',
  );
  expect(world.status.conditions?.find(({ type }) => type === 'MembersInSync')).toMatchObject({
    status: 'False',
    reason: 'MemberMissing',
  });
});

test.each([
  ['no claim', [], 'delete the pod.'],
  [
    'several claims',
    ['data', 'wal'],
    'delete the PersistentVolumeClaim with its data (data-etcd-3 or wal-etcd-3), then the pod.',
  ],
])('with %s it says what can be said', (_, claims, cure) => {
  expect(told(returned('vouched', claims))).toContain(`its old data: ${cure}`);
});

test('a store whose removed members return needs no advice', () => {
  expect(told(returned('compared'))).toBe(silent);
});

test('nothing is to be deleted while no quorum is proven', () => {
  expect(told(returned().hangs('etcd-1', 'etcd-2'))).toBe(silent);
});

test('a copy is to be kept of what the operator did not remove itself', () => {
  const world = provenBy('vouched', () =>
    cluster()
      .set('etcd', { claims: ['data'], replicas: 4 })
      .voters(3),
  );
  expect(told(world.hangs('etcd-3'))).toBe(
    `${silent} ${copyFirst} PersistentVolumeClaim data-etcd-3 first, then delete it and the pod.`,
  );
  expect(told(provenBy('vouched', () => cluster().set('etcd', { replicas: 4 }).voters(3).hangs('etcd-3')))).toBe(
    silent,
  );
});

test('so it is of one that was a member again since, and was removed by somebody else', () => {
  const world = returned();
  world.configuration.push({ id: 'again', name: 'etcd-3', suffrage: 'Voter', address: '' });
  world.pass();
  expect(world.status.removals?.[0]).not.toHaveProperty('pod');
  expect(told(world.notMember('again'))).toContain(copyFirst);
});

test('the claim is named as well when a new member was announced for the pod [start scripts], but has yet to run', () => {
  const world = returned();
  const announced = { id: 'again', name: 'etcd-3', suffrage: 'Voter', address: '' } as const;
  const messageOf = () => {
    world.pass();
    return world.status.members?.find(({ id }) => id === world.id('again'))?.message;
  };
  world.configuration.push({ ...announced, neverRan: true });
  expect(messageOf()).toBe(
    'StatefulSet etcd wants this pod (ordinals 0 to 3). It does not answer. ' +
      'A member that ran here was removed and cannot return on its old data: ' +
      'delete PersistentVolumeClaim data-etcd-3, then the pod.',
  );
  world.configuration = [...world.configuration.slice(0, -1), announced];
  expect(messageOf()).toBe('StatefulSet etcd wants this pod (ordinals 0 to 3). It does not answer.');
});

describe('a pod that answers, takes itself for a member, and follows nobody', () => {
  const answering = (world: Cluster, view: Partial<View> = {}): Cluster => {
    const own = { id: 'etcd-3', name: 'etcd-3', suffrage: 'Voter', address: '' } as const;
    return world.answers('etcd-3', { leaderId: null, configuration: [...world.configuration, own], ...view });
  };

  test('has no vote on its old data when the operator has removed its member', () =>
    expect(told(answering(returned()))).toBe(
      'etcd-3 OldData: A member that ran here was removed and cannot return on its old data: ' +
        'delete PersistentVolumeClaim data-etcd-3, then the pod.',
    ));

  test('may yet join when somebody else did, when it lists others only, or when it has a leader', () => {
    const world = provenBy('vouched', () =>
      cluster()
        .set('etcd', { claims: ['data'], replicas: 4 })
        .voters(3),
    );
    expect(told(answering(world))).toMatch(/^etcd-3 Joining: /);
    expect(told(returned().answers('etcd-3', { leaderId: null }))).toMatch(/^etcd-3 Joining: /);
    expect(told(returned().answers('etcd-3', {}))).toMatch(/^etcd-3 Joining: /);
  });
});
