import type { Row } from './row.ts';
import type { Situation } from './situation.ts';
import { mergePatch, scale } from './ways.ts';

const nats: Situation = { spec: { store: { type: 'Nats' }, removal: { mode: 'Observe' } } };
const holding: Situation = { ...nats, floor: 4, cause: 'Pod arc-3 holds streams.' };

/** A store whose pods hold replicas of streams. */
export const replicaGroups: readonly Row[] = [
  { what: 'NATS: scaling away an empty pod', given: holding, asks: scale(4), answer: 'allowed' },
  {
    what: 'NATS: scaling away a pod with streams',
    given: holding,
    asks: scale(3),
    answer: 'refused',
    says: 'Pod arc-3 holds streams. The lowest safe replica count is now 4. With planned scaling enabled',
  },
  { what: 'NATS: scaling below quorum', given: nats, asks: scale(2), answer: 'refused', says: 'risks the quorum' },
  {
    what: 'NATS: raising ordinals.start',
    given: nats,
    asks: mergePatch({ start: 1 }),
    answer: 'refused',
    says: 'stops pods that may hold data',
  },
];
