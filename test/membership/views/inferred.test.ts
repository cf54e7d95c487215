import { describe, expect, test } from '@jest/globals';

import type { ReadFailure } from '../../../src/membership/model/evidence.ts';
import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';

const inferred = { configuration: [], configurationInferred: true } as const;

/** Three voters that were healthy, and whose pods now return these failures. */
function reporting(...failures: readonly (ReadFailure | undefined)[]): Cluster {
  const world = cluster().set('arc').voters(3);
  world.reconcile();
  for (const [ordinal, failure] of failures.entries())
    if (failure) world.responds(`arc-${ordinal}`, { kind: 'failed', failure, message: `It is ${failure}` });
  return world;
}

function health(world: Cluster) {
  return world.reconcile().status.conditions?.find(({ type }) => type === 'QuorumHealthy');
}

describe('when no member shows a configuration', () => {
  test.each([
    [
      ['sealed', 'sealed', 'sealed'],
      'QuorumLost',
      /^Only 0 of the 3 last known voters can vote.* Sealed: arc-0, arc-1, arc-2\. At least 2 .* Unseal/,
    ],
    [
      ['leaderless', 'sealed', 'sealed'],
      'QuorumLost',
      /1 of 3 voters respond \(quorum: 2\)\. Sealed: arc-1, arc-2\. At least 1 .* Unseal/,
    ],
    [
      ['leaderless', 'timeout', 'removed'],
      'QuorumLost',
      /Missing: arc-1\. Marked as removed: arc-2\. .* may hang or be cut off: arc-1\./,
    ],
    [['unreachable', 'leaderless', 'leaderless'], 'NoLeader', /^2 of 3 voters respond, but they have no leader\.$/],
  ] as const)('%j is %s', (failures, reason, message) =>
    expect(health(reporting(...failures))).toMatchObject({
      status: 'False',
      reason,
      message: expect.stringMatching(message),
    }),
  );

  test.each([
    ['sealed', /^arc-1: It is sealed\.$/],
    ['leaderless', /^Quorum is probably lost/],
  ] as const)('one %s voter proves nothing about two that do not respond', (failure, message) =>
    expect(health(reporting('timeout', failure, 'timeout'))).toMatchObject({
      status: 'Unknown',
      message: expect.stringMatching(message),
    }),
  );

  test('rejected credentials are the reason only while the sealed voters leave a quorum', () => {
    expect(health(reporting('unauthorized', 'unauthorized', 'sealed'))).toMatchObject({ reason: 'AdminUnauthorized' });
    expect(health(reporting('unauthorized', 'sealed', 'sealed'))).toMatchObject({ reason: 'QuorumLost' });
  });

  test('a new RaftCluster knows no voters, and names every sealed pod', () => {
    const world = reporting('sealed', 'sealed', 'sealed');
    world.status = {};
    expect(health(world)).toMatchObject({
      status: 'False',
      message: expect.stringMatching(/Sealed: arc-0, arc-1, arc-2\. Unseal the sealed pods\.$/),
    });
  });

  test.each([
    ['arc-0', 'AdminUnreachable'],
    ['other-0', 'LeaderUnmanaged'],
  ])('standbys that follow the unreachable %s give %s', (leaderName, reason) => {
    const world = reporting('timeout');
    for (const pod of ['arc-1', 'arc-2']) world.responds(pod, { ...inferred, leaderId: 'a-uuid', leaderName });
    expect(health(world)).toMatchObject({ status: 'Unknown', reason });
  });
});

test('sealed voters also count where a member shows the configuration', () => {
  const world = reporting(undefined, 'sealed', 'sealed').leader(undefined);
  expect(health(world)).toMatchObject({
    reason: 'QuorumLost',
    message: expect.stringContaining('Sealed: arc-1, arc-2.'),
  });
});

describe('beside a leader', () => {
  test.each([
    ['sealed', 'arc-2 is sealed'],
    ['removed', 'arc-2 reports that it was removed, and needs an empty volume'],
    ['leaderless', 'arc-2 cannot reach the leader'],
  ] as const)('a %s voter is not live', (failure, text) =>
    expect(health(reporting(undefined, undefined, failure))).toMatchObject({
      status: 'True',
      message: expect.stringContaining(`Not live: ${text}`),
    }),
  );

  test('a standby that follows another leader contradicts, although it shows no configuration', () => {
    const world = reporting().responds('arc-2', { ...inferred, leaderId: 'arc-1' });
    expect(world.context().state.disagreement?.message).toContain('arc-2 follows arc-1');
  });
});
