import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';

import { modes } from '../../src/policies/policy.ts';
import { waitUntil } from '../testbed/wait-until.ts';
import { Guarded } from './guard/guarded.ts';
import { rows } from './guard/rows.ts';
import { label, remove, scale } from './guard/requests.ts';

/** Milliseconds. The first run on a machine builds the test bed's binaries. */
const startTimeout = 1_500_000;
const timeout = 600_000;

let guarded: Guarded;

beforeAll(async () => {
  guarded = await Guarded.start(rows.map(({ given }) => given ?? {}));
}, startTimeout);

afterAll(() => guarded.stop(), timeout);

test(
  'the scale-down guard passes the type checker, which does report an unknown field',
  async () => {
    for (const { name } of modes) expect(await guarded.typeWarningsOf(name)).toEqual([]);
    expect(await guarded.typeWarningsOf(await guarded.misspelt())).toEqual([
      {
        fieldRef: 'spec.validations[0].expression',
        warning: expect.stringContaining("undefined field 'scaleDownGard'"),
      },
    ]);
  },
  timeout,
);

describe('the scale-down guard', () => {
  test.each(rows.map((row, index) => ({ ...row, index })))(
    '$what: $outcome',
    async ({ index, request, outcome, message = '' }) => {
      const result = await guarded.send(index, request);
      expect(result).toEqual({ outcome, message: expect.stringContaining(message.replace('arc ', `row-${index} `)) });
    },
  );
});

test(
  'the scale-down guard fails a helm upgrade below minSafeReplicas, allows the next one, and only warns on uninstall',
  async () => {
    const release = await guarded.release();
    const tooDeep = await waitUntil('the guard to refuse the Helm upgrade', { timeout: 30_000 }, async () => {
      const result = await release.upgradeTo(2);
      return result.stderr.includes('The lowest safe replica count is now 3') && result;
    });
    expect(tooDeep.code).not.toBe(0);
    expect(await release.state()).toBe('failed');
    expect(await release.upgradeTo(3)).toMatchObject({ code: 0 });
    expect(await release.state()).toBe('deployed');
    const uninstalled = await release.uninstall();
    expect(uninstalled).toMatchObject({ code: 0, stderr: expect.stringContaining('Deleting StatefulSet by-helm') });
  },
  timeout,
);

test('the scale-down guard annotates only refusals and warnings in the audit log', () => {
  expect(guarded.annotatedRows(rows.length)).toEqual(
    rows.flatMap(({ outcome }, index) => (outcome === 'allowed' ? [] : [index])),
  );
});

test(
  'a HorizontalPodAutoscaler reports the refusal, and continues once it is allowed',
  async () => {
    const refused = rows.findIndex(({ what }) => what === 'kubectl scale to 2');
    const autoscaler = guarded.autoscaler(refused);
    await autoscaler.start(2);
    await autoscaler.reports('FailedUpdateScale', 'The lowest safe replica count is now 3');
    await guarded.setMinSafeReplicas(refused, 2);
    await autoscaler.reaches(2);
  },
  timeout,
);

describe('the scale-down guard without its bindings', () => {
  beforeAll(() => guarded.unbind(), timeout);

  test.each(rows.map((row, index) => ({ ...row, index })).filter(({ outcome }) => outcome !== 'allowed'))(
    '$what: allowed',
    async ({ index, request }) => {
      expect(await guarded.send(index, request)).toEqual({ outcome: 'allowed', message: '' });
    },
  );
});

describe('without its CRD the scale-down guard', () => {
  const [guardedSet, unlabelledSet] = [
    rows.findIndex(({ what }) => what === 'a StatefulSet that no RaftCluster lists'),
    rows.findIndex(({ given }) => given?.labelled === false),
  ];

  // Reinstalling the policies makes the API server resolve their parameter kind again.
  beforeAll(async () => {
    await guarded.install();
    await guarded.uninstall();
    await guarded.deleteCrd();
    await guarded.install();
  }, timeout);

  test('refuses every StatefulSet update in a labelled namespace, and gives the reason', async () => {
    const { outcome, message } = await guarded.send(guardedSet, label);
    expect(outcome).toBe('refused');
    expect(message).toMatch(
      /'raftcluster-scale-down-enforce'.* denied request: failed to configure (policy|binding): .*paramKind/,
    );
    expect(await guarded.send(guardedSet, scale(10))).toMatchObject({ outcome: 'refused' });
  });

  test('allows the deletion of a StatefulSet', async () => {
    expect(await guarded.send(guardedSet, remove())).toEqual({ outcome: 'allowed', message: '' });
  });

  test('ignores an unlabelled namespace', async () => {
    expect(await guarded.send(unlabelledSet, label)).toEqual({ outcome: 'allowed', message: '' });
    expect(await guarded.send(unlabelledSet, scale(9))).toEqual({ outcome: 'allowed', message: '' });
    expect(await guarded.send(unlabelledSet, scale(0))).toEqual({ outcome: 'allowed', message: '' });
  });

  test(
    'stops applying to a namespace whose label is removed',
    async () => {
      await guarded.label(false);
      await guarded.becomes('allowed', guardedSet, scale(8));
      await guarded.label(true);
      await guarded.becomes('refused', guardedSet, scale(7));
    },
    timeout,
  );

  test(
    'stops applying when it is uninstalled',
    async () => {
      await guarded.uninstall();
      expect(await guarded.send(guardedSet, scale(6))).toEqual({ outcome: 'allowed', message: '' });
      await guarded.install();
      expect(await guarded.send(guardedSet, scale(5))).toMatchObject({ outcome: 'refused' });
    },
    timeout,
  );

  test(
    'works again once the CRD is reinstalled, and guards nothing once the CRD and its RaftClusters are deleted',
    async () => {
      await guarded.installCrd();
      await guarded.becomes('allowed', guardedSet, scale(4));
      await guarded.send(-1, scale(4));
      await guarded.recreateLastRaftCluster();
      await guarded.deleteCrd();
      await guarded.becomes('allowed', -1, scale(0));
    },
    timeout,
  );
});
