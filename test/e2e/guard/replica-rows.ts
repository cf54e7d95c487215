import type { Row } from './row.ts';
import type { Fixture } from './fixture.ts';
import { mergePatch, scale } from './requests.ts';

const nats: Fixture = { spec: { store: { type: 'Nats' }, removal: { mode: 'Observe' } } };
const holding: Fixture = { ...nats, minSafeReplicas: 4, cause: 'Pod arc-3 holds streams.' };
const weaviate: Fixture = { spec: { store: { type: 'Weaviate' } } };

/** Stores whose pods hold shards, or replicas of streams. */
export const replicaGroups: readonly Row[] = [
  {
    what: 'Weaviate: scaling away a pod with shards',
    given: { ...weaviate, minSafeReplicas: 5, cause: 'Pod arc-4 holds shards.' },
    request: scale(3),
    outcome: 'refused',
    message: 'Pod arc-4 holds shards. The lowest safe replica count is now 5. To override',
  },
  {
    what: 'Weaviate: raising ordinals.start',
    given: weaviate,
    request: mergePatch({ start: 1 }),
    outcome: 'refused',
    message: 'stops pods that may hold data',
  },
  { what: 'NATS: scaling away an empty pod', given: holding, request: scale(4), outcome: 'allowed' },
  {
    what: 'NATS: scaling away a pod with streams',
    given: holding,
    request: scale(3),
    outcome: 'refused',
    message: 'Pod arc-3 holds streams. The lowest safe replica count is now 4. With planned scaling enabled',
  },
  {
    what: 'NATS: scaling below quorum',
    given: nats,
    request: scale(2),
    outcome: 'refused',
    message: 'risks the quorum',
  },
  {
    what: 'NATS: raising ordinals.start',
    given: nats,
    request: mergePatch({ start: 1 }),
    outcome: 'refused',
    message: 'stops pods that may hold data',
  },
];
