import { createDriver } from '../common/driver.ts';
import type { StoreDriver } from '../common/driver.ts';
import { retention } from '../common/retention.ts';
import { evacuate, mayRemove, remove } from './changes.ts';
import { OfflineStreams } from './offline.ts';
import { read } from './read.ts';
import { compareCopies, readReplicas } from './replicas.ts';

/** Supports the meta group of NATS JetStream. Reads use the monitor port, and changes the client port. */
export function createNatsDriver(): StoreDriver {
  const offline = new OfflineStreams();
  return createDriver('Nats', {
    traits: {
      // The sign of life is a duration of silence, not a timestamp.
      heartbeatInterval: null,
      // A leader without quorum steps down after 10 s. A server that is frozen meanwhile may forward the request later.
      maxRequestLifetime: 15_000,
      // A read takes four requests.
      headStart: 600,
      pauseUnderStrain: 4000,
      leavesRecords: false,
      data: { kind: 'replicas', noun: 'stream' },
      // `peerRemoveTimeout` in the server's raft.go.
      rejoinDelay: 300_000,
    },
    read: (node) => retention.during((keep) => read({ ...node, keep }, offline)),
    readReplicas: (nodes, ...options) =>
      retention.forPlacement((keep) =>
        readReplicas(
          nodes.map((node) => ({ ...node, keep })),
          ...options,
        ),
      ),
    compareCopies: (nodes, sleep) =>
      retention.forPlacement((keep) =>
        compareCopies(
          nodes.map((node) => ({ ...node, keep })),
          sleep,
        ),
      ),
    mayRemove,
    remove,
    evacuate,
  });
}
