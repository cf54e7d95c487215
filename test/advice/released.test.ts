/** Each plugin reads the status of the other release's operator. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';

import { afterAll, describe, expect, test } from '@jest/globals';

import * as decoder from '../../src/api/decode.ts';
import { storedObject } from '../api/raft-cluster-object.ts';
import { hasReleasedCommit, lastRelease } from '../e2e/installation/released-operator.ts';
import { fullStatus } from '../e2e/manifests/status.ts';
import { addTests, releasedCheckout } from './checkouts.ts';
import { statusIn } from './decisions.ts';
import * as operator from './incidents.ts';
import * as plugin from './plugin.ts';

/** The last release whose status has no findings. */
const commit = 'a5916bc6';

async function loadReleased(revision: string) {
  if (!hasReleasedCommit) return { operator, plugin, decoder };
  const checkout = releasedCheckout(revision);
  afterAll(() => rmSync(checkout, { recursive: true }));
  addTests(checkout, 'advice');
  return {
    operator: (await import(join(checkout, 'test/advice/incidents.ts'))) as typeof operator,
    plugin: (await import(join(checkout, 'test/advice/plugin.ts'))) as typeof plugin,
    decoder: (await import(join(checkout, 'src/api/decode.ts'))) as typeof decoder,
  };
}

const released = await loadReleased(commit);
const last = await loadReleased(lastRelease.commit);
const incidents = Object.keys(operator.incidents);

(hasReleasedCommit ? describe : describe.skip)(`the release of ${commit}`, () => {
  test('decodes a status with the new fields, and loses only those', () => {
    const { findings, disruptionGuard, ...known } = decoder.decodeRaftCluster(storedObject({ status: fullStatus }))
      .status as ReturnType<typeof statusIn>;
    const rollouts = disruptionGuard?.rollouts?.map(({ quorumRisk: _risk, ...rollout }) => rollout);
    expect([findings?.length, disruptionGuard?.rollouts?.[0]?.quorumRisk]).toEqual([1, expect.any(String)]);
    expect(released.decoder.decodeRaftCluster(storedObject({ status: fullStatus })).status).toMatchObject({
      removal: known.removal,
      removals: known.removals,
      conditions: known.conditions,
      disruptionGuard: { rollouts },
    });
  });

  test('drops a Ready condition with the reason NoPodReady, and reads the rest of that status', async () => {
    const objects = await operator.objectsWithoutReadyPod();
    const { conditions = [], members, statefulSets } = statusIn(objects);
    expect(conditions.find(({ type }) => type === 'Ready')?.reason).toBe('NoPodReady');
    expect(released.decoder.decodeRaftCluster(objects['raftclusters']?.[0]).status).toMatchObject({
      conditions: conditions.filter(({ type }) => type !== 'Ready'),
      members: members?.map(({ id, verdict }) => ({ id, verdict })),
      statefulSets,
    });
    const { json } = await released.plugin.statusOfRaftCluster(objects);
    expect(JSON.parse(json)).toMatchObject({ voters: 5, liveVoters: 5 });
  });

  test.each([
    ['a majority crash-loops', 'QuorumHealthy'],
    ['the budget is denied', 'DisruptionGuarded'],
  ])('has messages that this plugin prints unchanged, as text, if %s', async (incident, condition) => {
    const objects = await released.operator.objectsAfter(incident);
    const { message } = statusIn(objects).conditions?.find(({ type }) => type === condition) ?? {};
    expect(message).toContain('kubectl ');
    expect((await plugin.statusOfRaftCluster(objects)).wide.replaceAll(/\s+/g, ' ')).toContain(message);
  });
});

(hasReleasedCommit ? describe : describe.skip).each([
  [commit, released],
  [lastRelease.commit, last],
])('the release of %s', (_, other) => {
  test.each(incidents)('has a plugin that reads this operator if %s', async (incident) => {
    const objects = await operator.objectsAfter(incident);
    const [ours, theirs] = [await plugin.statusOfRaftCluster(objects), await other.plugin.statusOfRaftCluster(objects)];
    expect(theirs.exitStatus).toBe(ours.exitStatus);
    expect(theirs.wide).not.toContain('[object');
  });

  test.each(incidents)('has an operator that this plugin reads if %s', async (incident) => {
    const objects = await other.operator.objectsAfter(incident);
    const [ours, theirs] = [await plugin.statusOfRaftCluster(objects), await other.plugin.statusOfRaftCluster(objects)];
    expect(ours.exitStatus).toBe(theirs.exitStatus);
    expect(Object.keys(JSON.parse(ours.json) as object)).toEqual(
      expect.arrayContaining(Object.keys(JSON.parse(theirs.json) as object)),
    );
  });
});
