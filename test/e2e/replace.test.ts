/**
 * Runs `kubectl raft replace` under every guard, while a client writes. SHOW=1 prints the commands, their output and the
 * longest write pause. NATS=2.15 and VAULT=2.0.1 add those stores, and ETCD=3.5 selects a version.
 */
import { afterAll, beforeAll, test } from '@jest/globals';

import { bitnamiImages } from './bitnami/release.ts';
import { ConcurrencyLimiter } from './harness/run/concurrency-limiter.ts';
import { show } from './harness/users/replace-member.ts';
import { Scene } from './harness/scene.ts';
import { isSelected } from './harness/run/store-versions.ts';
import { Suite } from './harness/suite.ts';
import { bitnamiCases } from './replace/bitnami.ts';
import { claimCases } from './replace/claims.ts';
import * as emulated from './replace/emulated.ts';
import * as etcd from './replace/etcd.ts';
import * as interruptions from './replace/interruptions.ts';
import { natsShortCopy } from './replace/nats-copies.ts';
import * as nats from './replace/nats.ts';
import { storageCases } from './replace/storage.ts';
import { twoOfFive, twoOfFiveInOrder, twoOfFiveWithFixedPeers } from './replace/two-of-five.ts';
import { unfinishedCases } from './replace/unfinished.ts';
import * as vault from './replace/vault.ts';

/** Milliseconds. Includes the first build of the test bed's binaries, and the time in the queue. Every wait has its own deadline. */
const timeout = 3_000_000;

const cases = [
  ...storageCases,
  ...unfinishedCases,
  ['etcd', 'given up, before and after the removal', interruptions.givenUp],
  ['etcd', 'killed, and then a second voter fails', interruptions.killedBeforeVoterFails],
  ['etcd', 'a damaged first pod', etcd.damagedFirstPod],
  ['etcd', 'every pod moves to another storage class', etcd.everyPodMoves],
  ['etcd', 'a fixed peer list, and a pod that is stuck Terminating', etcd.fixedPeersOnDeadNode],
  ['etcd', 'a fixed peer list, and an operator that adds members', etcd.fixedPeersWithOperator],
  ['etcd', 'a script that repairs itself', etcd.selfRepairingLeader],
  ['etcd', 'two of five, one of them Pending', twoOfFive],
  ['etcd', 'two of five under OrderedReady', twoOfFiveInOrder],
  ['etcd', 'two of five with a fixed peer list', twoOfFiveWithFixedPeers],
  ['etcd', 'the commands for a script, which run only once', etcd.scripted],
  ['etcd', 'no RaftCluster and no operator', etcd.withoutOperator, 'without the CRD'],
  ['etcd', 'refused beside a restart', etcd.besideRestart],
  ['etcd', 'killed after every step', interruptions.killedAfterEveryStep],
  ['etcd', 'killed, and the next run waits for the Lease', interruptions.leaseExpires],
  ['etcd', 'a second voter fails before the removal', interruptions.voterFailsEarly],
  ['etcd', 'a second voter fails after the removal', interruptions.voterFailsLate],
  ['etcd', 'a CORRUPT alarm under OrderedReady', etcd.corruptAlarm],
  ['etcd', 'a script that the pod template does not show', etcd.unknownScript],
  ['etcd', 'TLS, a password and a PVC that is being deleted', etcd.securedWithDeletedPvc],
  ['nats', 'the leader moves to another storage class', nats.natsLeaderMoves],
  ['nats', 'a damaged volume', nats.natsDamaged],
  ['nats', 'the only copy of a stream on a dead node', nats.natsOnlyCopyOnDeadNode],
  ['nats', 'a short copy, and what must keep the fuller ones', natsShortCopy],
  ['vault', 'a damaged first pod', vault.vaultDamagedFirstPod],
  ['vault', 'the active node moves to another storage class', vault.vaultLeaderMoves],
  ['vault', 'a pod that is stuck Terminating', vault.vaultOnDeadNode],
  ['vault', 'a pod that stays sealed', vault.vaultStaysSealed],
  ['arc', 'a damaged first writer', emulated.arcFirstWriter],
  ['arc', 'the leader moves to another storage class', emulated.arcLeader],
  ['arc', 'a reader', emulated.arcReader],
  ['rqlite', 'a Pending pod', emulated.rqliteOnDeadNode],
  ['rqlite', 'the leader moves to another storage class', emulated.rqliteLeaderMoves],
  ['openbao', 'the active node', emulated.openBaoLeader],
  ['openbao', 'a pod that is stuck Terminating', emulated.openBaoOnDeadNode],
  ...bitnamiCases,
  ...claimCases,
  ...interruptions.lastReleaseCases,
] as const;

let suite: Suite;
const limiter = new ConcurrencyLimiter();

beforeAll(async () => {
  suite = await Suite.start(bitnamiImages);
}, timeout);
afterAll(async () => suite.stop());

/** The CRD is cluster-wide, so the cases without it come first, and the others wait for them. */
const ordered = cases.toSorted((a, b) => Number(a[3] === undefined) - Number(b[3] === undefined));
const early: Promise<void>[] = [];

for (const [index, [store, name, run, isEarly]] of ordered.entries()) {
  if (!isSelected(store)) continue;
  const title = `replace on ${store}: ${name}`;
  const scenario = { title, store, run, generation: store === 'arc' ? 'B' : 'A', skipsSnapshots: true } as const;
  const namespace = `replace-${index}`;
  const start = async () => {
    show(namespace, title);
    await Scene.run(suite, namespace, scenario);
    show(namespace, 'Passed.');
  };
  const takeTurn = async () => {
    if (!isEarly) await Promise.allSettled(early);
    const running = limiter.take(start);
    if (isEarly) early.push(running);
    await running;
  };
  test.concurrent(title, takeTurn, timeout);
}
