import type { Seeded } from '../../simulation/engine/seeded.ts';
import type { Action, Failure, Setup } from '../history.ts';
import { weighted } from './weighted.ts';

export function drawFailure(random: Seeded, setup: Setup): Failure | undefined {
  const { store } = setup;
  const ofStore = store.name === 'etcd' ? { quota: 1, credentials: store.tls ? 8 : 0 } : { quota: 0, credentials: 2 };
  const kind = weighted(random, { none: 2, crash: 4, hang: 2, badConfig: 4, fullDisk: 2, lostNode: 1, ...ofStore });
  if (kind === 'none') return undefined;
  if (kind === 'quota') return { kind };
  if (kind === 'credentials') return { kind, secret: weighted(random, { same: 1, new: 1 }) };
  // A ConfigMap is shared, so it tends to reach more pods.
  const count = random.pick(kind === 'badConfig' ? [1, 2, 2, Infinity, Infinity] : [1, 1, 1, 1, 2, Infinity]);
  return { kind, pods: somePods(random, setup, count) };
}

/** One pod goes down. */
export function drawOutage(random: Seeded, setup: Setup): Failure {
  return { kind: weighted(random, { crash: 2, hang: 1, lostNode: 1 }), pods: somePods(random, setup, 1) };
}

export function drawChange(random: Seeded, setup: Setup): Action {
  const { store } = setup;
  const kind = weighted(random, {
    good: 6,
    crashing: 3,
    hanging: 2,
    neverReady: 1,
    renaming: 1,
    starved: { etcd: 1, nats: 3, arc: 0 }[store.name],
    otherDirectory: 2,
    newClaim: 1,
    drain: 4,
    scale: 1,
  });
  return kind === 'drain' || kind === 'scale'
    ? drawDisruption(random, kind, setup)
    : { do: 'release', release: 1, template: kind };
}

/** A template that fails on its first pod, so that the guard holds the rollout there. */
export function drawFailingRelease(random: Seeded): Action {
  return { do: 'release', release: 1, template: weighted(random, { crashing: 4, hanging: 1, neverReady: 1 }) };
}

export function drawSecondChange(random: Seeded, setup: Setup): Action {
  const kind = weighted(random, { drain: 4, release: 2, scale: 1 });
  if (kind !== 'release') return drawDisruption(random, kind, setup);
  return { do: kind, release: 2, template: weighted(random, { good: 2, crashing: 2, hanging: 1, neverReady: 1 }) };
}

function drawDisruption(random: Seeded, kind: 'drain' | 'scale', setup: Setup): Action {
  const { replicas } = setup;
  if (kind === 'drain') return { do: kind, pods: somePods(random, setup, random.pick([1, 2, Infinity])) };
  return { do: kind, replicas: replicas + (replicas > 3 ? -1 : 1) * random.integer(1, 2) };
}

export function drawRepair(random: Seeded, change: Action, { replicas }: Setup): Action | undefined {
  const kind = weighted(random, { none: 4, revert: 3, fix: 3 });
  if (change.do === 'scale' && kind === 'revert') return { do: 'scale', replicas };
  if (change.do !== 'release' || kind === 'none') return undefined;
  return { do: 'release', release: kind === 'revert' ? 0 : change.release + 1, template: 'good' };
}

/** In random order. */
function somePods(random: Seeded, { store, replicas }: Setup, count: number): readonly string[] {
  const sets =
    store.name === 'arc'
      ? { 'arc-writer': store.writers, 'arc-reader': replicas, 'arc-compactor': Number(store.compactor) }
      : { [store.name]: replicas };
  return Object.entries(sets)
    .flatMap(([set, length]) => Array.from({ length }, (_, ordinal) => `${set}-${ordinal}`))
    .map((pod) => ({ pod, order: random.fraction() }))
    .toSorted((a, b) => a.order - b.order)
    .slice(0, count)
    .map(({ pod }) => pod);
}
