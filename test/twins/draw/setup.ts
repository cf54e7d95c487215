import type { Seeded } from '../../simulation/engine/seeded.ts';
import type { Setup } from '../history.ts';
import { weighted } from './weighted.ts';

export function drawSetup(random: Seeded): Setup {
  const store = drawStore(random);
  const voters = () => Math.max(random.pick([3, 3, 3, 3, 3, 3, 3, 5]), random.fork('voters').pick([3, 3, 3, 5]));
  return {
    store,
    replicas: store.name === 'arc' ? 2 : voters(),
    policy: weighted(random, { Parallel: 1, OrderedReady: 1 }),
    probe: weighted(random, { none: 1, process: 2, cluster: store.name === 'arc' ? 0 : 2 }),
    strategy: weighted(random, { RollingUpdate: 7, unpartitioned: 2, OnDelete: 1 }),
    minReadySeconds: random.pick([0, 0, 0, 10]),
    storage: weighted(random, { pvc: 8, emptyDir: 1, emptyDirBesidePvc: 1 }),
    secretDelay: random.pick([0, 20, 40]),
    backoff: weighted(random.fork('backoff'), { kubelet: 3, short: 1 }),
  };
}

function drawStore(random: Seeded): Setup['store'] {
  const name = weighted(random, { etcd: 5, nats: 3, arc: 2 });
  switch (name) {
    case 'etcd':
      return {
        name,
        tls: random.chance(0.5),
        clientKeepsOldCa: random.chance(0.5),
        operatorKeepsOldCa: random.fork('operator').chance(0.3),
        startup: weighted(random, { fixedList: 3, sample: 1 }),
        leader: random.integer(0, 2),
      };
    case 'nats':
      // Of three pods, Kubernetes replaces pod 2 first, and the guard replaces it last if it leads.
      return { name, memoryStream: random.chance(0.5), leader: random.fork('leader').pick([0, 1, 2, 2]) };
    case 'arc':
      return {
        name,
        writers: random.pick([1, 3] as const),
        generation: weighted(random, { A: 2, B: 1 }),
        compactor: random.chance(0.6),
      };
  }
}
