import type { Member, MemberRecord, View } from '../../src/membership/model/evidence.ts';
import type { StoreTraits } from '../../src/membership/model/store-traits.ts';
import { advice } from '../../src/stores/etcd/driver.ts';

/**
 * How a store's configuration is verified. `comparison`: by comparing several responses, with IDs that are pod names,
 * like Arc. `quorumRead`: by quorum reads, with opaque IDs, like etcd.
 */
export type Proof = 'comparison' | 'quorumRead';

let current: Proof = 'comparison';

/** Runs `run` with stores of this kind. Tests always name members by their pods. */
export function verifiedBy<T>(proof: Proof, run: () => T): T {
  const before = current;
  current = proof;
  try {
    return run();
  } finally {
    current = before;
  }
}

export function currentProof(): Proof {
  return current;
}

const traits: Readonly<Record<Proof, StoreTraits>> = {
  comparison: {
    heartbeatInterval: 5_000,
    maxRequestLifetime: 15_000,
    data: { kind: 'raftLog' },
    leavesRecords: true,
    rejoins: true,
    removalRight: 'admin permission in Arc',
  },
  quorumRead: {
    heartbeatInterval: null,
    maxRequestLifetime: 15_000,
    data: { kind: 'raftLog' },
    leavesRecords: false,
    rejoins: false,
    exitsWhenRemoved: true,
    idBoundToVolume: true,
    removalRight: 'the root role in etcd',
    ...advice,
  },
};

export function traitsOf(proof: Proof): StoreTraits {
  return traits[proof];
}

/** The ID of the member named `name`. */
export function idOf(name: string, proof: Proof): string {
  return proof === 'comparison' ? name : Buffer.from(name).toString('hex');
}

/** Converts a view that uses names as IDs into what a store of this kind returns. */
export function viewBy(proof: Proof, view: View): View {
  if (proof === 'comparison') return view;
  const { leaderContact, lastLogIndex, commitIndex, configuration } = view;
  const confirmed = leaderContact !== null && leaderContact <= 2_000 && (lastLogIndex ?? 0n) <= commitIndex;
  return {
    ...view,
    memberId: idOf(view.memberId, proof),
    leaderId: view.leaderId === null ? null : idOf(view.leaderId, proof),
    lastLogTerm: null,
    lastLogIndex: null,
    configuration: configuration.map((member): Member => ({ ...member, id: idOf(member.id, proof) })),
    leaderContact: confirmed ? 0 : null,
    confirmed,
    records: new Map([...view.records].map(([name, record]) => [idOf(name, proof), connectionOf(record)])),
  };
}

/** A last heartbeat of `just now` means connected. A number is the bytes received over an open connection. */
function connectionOf(record: MemberRecord): MemberRecord {
  const lastHeard = 'lastHeard' in record ? record.lastHeard : null;
  if (lastHeard !== null && /^\d+$/.test(lastHeard)) return { isConnected: true, received: lastHeard };
  return lastHeard === 'just now' ? { isConnected: true } : { isConnected: false, received: '0' };
}
