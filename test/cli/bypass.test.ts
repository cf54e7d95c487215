import { expect, test } from '@jest/globals';

import { requestAnnotation } from '../../src/api/annotations.ts';
import { bypassKey, disruptionGuardKey } from '../../src/api/disruption-guard.ts';
import { select } from '../../src/cli/change/raft-clusters.ts';
import { bypassGuard } from '../../src/cli/commands/bypass.ts';
import type { BypassFlags } from '../../src/cli/commands/bypass.ts';
import type { Session } from '../../src/cli/kube/session.ts';
import { KubeError } from '../../src/kube/kube-error.ts';
import type { Resource } from '../../src/kube/resource.ts';
import { metadataOf } from './fake-cluster.ts';
import { screen } from './screen.ts';

type Annotations = Record<string, string | null>;

const current = { statefulSet: 'db', revision: 'new' };
const risky = [{ ...current, bypassRisk: 'PVC data-db-0 is being deleted.' }];

/** A held rollout of one pod. The operator and the controller act while the command sleeps. */
class Harness {
  readonly annotations: Annotations = {};
  readonly interruption = new AbortController();
  generation = 1;
  strategy = 'RollingUpdate';
  podRevision = 'old';
  spec: object = {};
  clusterAnnotations = {};
  rollouts: readonly object[] | undefined = [current];
  bypasses: readonly object[] = [];
  prompt: Session['prompt'];
  /** The statuses of the next patches. */
  failures: number[] = [];
  wakes = 0;
  /** The number of syncs that admission still denies. */
  deniedSyncs = 0;
  #now = 0;

  onSleep = (): void => {
    const request = this.annotations[bypassKey];
    if (request) this.bypasses = [{ ...current, request }];
    if (this.wakes > this.deniedSyncs) this.podRevision = 'new';
  };

  async run(flags: BypassFlags = {}) {
    const { terminal, written } = screen();
    const clock = {
      now: () => ({ monotonic: this.#now, wall: this.#now }),
      sleep: async (delay: number, signal?: AbortSignal) => {
        this.#now += delay;
        this.onSleep();
        signal?.throwIfAborted();
      },
    };
    const api = {
      find: async ({ plural }: Resource) => (plural === 'raftclusters' ? this.#cluster : this.#set),
      list: async () => [
        { metadata: { ...metadataOf('db-0'), labels: { 'controller-revision-hash': this.podRevision } } },
      ],
      patch: async (_: unknown, __: unknown, { metadata }: { metadata: { annotations: Annotations } }) => {
        const code = this.failures.shift();
        if (code) throw KubeError.fromStatusObject({ kind: 'Status', code, message: 'refused' }, 'PATCH');
        if (requestAnnotation in metadata.annotations && this.bypasses.length > 0) this.wakes++;
        Object.assign(this.annotations, metadata.annotations);
      },
    };
    const interruption = () => this.interruption.signal;
    const session = {
      api,
      clock,
      terminal,
      interruption,
      prompt: this.prompt,
      namespace: 'demo',
    } as unknown as Session;
    const verdict = await bypassGuard(session, await select(session, ['db'], {}), flags);
    return `${verdict} ${Object.values(written).join(' ').replaceAll(/\s+/g, ' ')}`;
  }

  get #set() {
    const { generation, annotations, strategy: type } = this;
    return {
      metadata: { ...metadataOf('db'), generation, annotations },
      spec: { replicas: 1, updateStrategy: { type } },
      status: { observedGeneration: generation, updateRevision: 'new' },
    };
  }

  get #cluster() {
    const { rollouts, bypasses } = this;
    const budget = { podDisruptionBudget: 'raftcluster-db', minAvailable: 1, evictionsAllowed: 0 };
    const disruptionGuard = { evictions: true, rollouts: true };
    return {
      metadata: { ...metadataOf('db'), annotations: this.clusterAnnotations },
      spec: { store: { type: 'Etcd' }, members: [{ statefulSet: 'db' }], disruptionGuard, ...this.spec },
      status: { disruptionGuard: { ...budget, heldPods: ['db-0'], rollouts, bypasses } },
    };
  }
}

const given = (state: Partial<Harness>): Harness => Object.assign(new Harness(), state);

test.each<[string, Partial<Harness>, BypassFlags, RegExp]>([
  ['without a risk', {}, {}, /^healthy .*rollout status/],
  ['with --yes', { rollouts: risky }, { yes: true }, /^healthy .*Warning: PVC data-db-0/],
  ['once confirmed', { rollouts: risky, prompt: async () => 'y' }, {}, /^healthy .*Warning: PVC data-db-0/],
  ['after conflicts', { failures: [409, 409] }, {}, /^healthy/],
  ['although admission lags', { deniedSyncs: 2 }, {}, /^healthy .*rollout status/],
])('the rollout continues %s', async (_, state, flags, output) => {
  const harness = given(state);
  expect(await harness.run(flags)).toMatch(output);
  expect(harness.podRevision).toBe('new');
});

test.each<[string, Partial<Harness>, BypassFlags, RegExp]>([
  ['with a risk and no terminal', { rollouts: risky }, {}, /^findings .*PVC data-db-0.*--yes/],
  ['if the user declines', { rollouts: risky, prompt: async () => '' }, {}, /^findings .*Not confirmed/],
  [
    'if only another revision was checked',
    { rollouts: [{ ...current, revision: 'a' }] },
    {},
    /^findings .*not checked/,
  ],
  ['in a dry run', {}, { dryRun: true }, /^healthy .*revision new.*Dry run/],
  ['in a dry run with a risk', { rollouts: risky }, { dryRun: true }, /^findings .*PVC data-db-0/],
  ['without a rollout', { podRevision: 'new' }, {}, /^healthy .*no guarded StatefulSet/],
  ['with OnDelete', { strategy: 'OnDelete' }, {}, /^findings .*raft restart sts\/db .*--outdated/],
  ['with the guard off', { spec: { disruptionGuard: { evictions: true } } }, {}, /^healthy .*not enabled/],
  ['with the guard lifted', { clusterAnnotations: { [disruptionGuardKey]: 'disabled' } }, {}, /^healthy .*lifted/],
  ['while suspended', { spec: { suspend: true } }, {}, /^healthy .*suspended/],
])('nothing is written %s', async (_, state, flags, output) => {
  const harness = given(state);
  expect(await harness.run(flags)).toMatch(output);
  expect(harness.annotations).toEqual({});
});

test('a confirmation does not apply to a template that changed during the prompt', async () => {
  const harness = given({ rollouts: risky });
  harness.prompt = async () => {
    harness.generation++;
    return 'y';
  };
  expect(await harness.run()).toMatch(/^findings .*has changed/);
  expect(harness.annotations).toEqual({});
});

test.each<[string, (harness: Harness) => unknown, RegExp]>([
  ['the operator is down', () => undefined, /^unknown .*may be down, or/],
  ['the status lacks the fields', (harness) => (harness.rollouts = undefined), /^unknown .*older.*CRD/],
  ['the user interrupts', (harness) => harness.interruption.abort(), /^unknown .*Interrupted/],
  ['the template changes', (harness) => harness.generation++, /^findings .*has changed/],
])('the request is removed if %s', async (_, effect, output) => {
  const harness: Harness = given({ onSleep: () => void effect(harness) });
  expect(await harness.run()).toMatch(output);
  expect(harness.annotations).toEqual({ [bypassKey]: null });
});

test('a request that cannot be removed is reported with the command', async () => {
  const harness: Harness = given({ onSleep: () => void (harness.failures = [503]) });
  expect(await harness.run()).toContain(`kubectl annotate sts/db -n demo ${bypassKey}-`);
});

test('a second run keeps the request, needs no confirmation, and wakes the controller again', async () => {
  const harness = given({ rollouts: risky, deniedSyncs: Infinity });
  expect(await harness.run({ yes: true })).toContain('has not replaced another pod');
  const request = harness.annotations[bypassKey];
  harness.deniedSyncs = harness.wakes;
  expect(await harness.run()).toMatch(/^healthy .*rollout status/);
  expect([harness.annotations[bypassKey], harness.podRevision]).toEqual([request, 'new']);
});
