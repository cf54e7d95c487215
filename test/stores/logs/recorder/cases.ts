/** The failures, and the ordinary events that must not look like one. Each function has a cluster of its own. */
import { closeSync, globSync, openSync, statSync, writeSync } from 'node:fs';
import { join } from 'node:path';

import type { Cluster, Member } from './cluster.ts';
import type { Change, Server } from './server.ts';

export interface Recorder {
  readonly server: Server;
  /** With `original`, a cluster in another namespace that has the settings of that one. */
  readonly cluster: (original?: Cluster) => Cluster;
  /** Keeps the member's log once it shows the expected cause. `meanwhile` is repeated until then. */
  readonly keep: (name: string, member: Member, meanwhile?: () => Promise<unknown>) => Promise<void>;
}

export const cases = [restartsAndRemoval, badStarts, fullDisk, network, blockedJoin];

async function restartsAndRemoval({ server, cluster: create, keep }: Recorder): Promise<void> {
  const cluster = create();
  const [first, , member] = cluster.members;
  await cluster.start();
  await keep('healthy', first);
  await member.process.stop(10_000);
  await Promise.all([keep('stopped', member), keep('peer-stopped', first)]);
  member.start();
  await cluster.serve([member]);
  await Promise.all([keep('restarted', member), keep('peer-restarted', first)]);
  await cluster.kill();
  await keep('killed', first);
  await cluster.start();
  await keep('all-restarted', first);
  // etcd refuses a removal until its peers have been connected for five seconds. A response may also be lost.
  await keep('removed', member, async () => server.remove(member, first));
  await member.kill();
  member.start();
  await Promise.all([keep('removed-restarted', member), keep('peer-removed', first)]);
}

async function badStarts({ server, cluster: create, keep }: Recorder): Promise<void> {
  const cluster = create();
  const [first, , member] = cluster.members;
  await cluster.start();
  await member.kill();
  const unfinished = member.backUp('killed');
  member.start();
  await cluster.serve([member]);
  await member.process.stop(10_000);
  const backup = member.backUp('stopped');
  const attempt = async (name: string, change?: Change) => {
    member.start(change);
    await keep(name, member);
    await member.kill();
    member.restore(backup);
  };
  for (const [name, change] of Object.entries(server.badSettings)) await attempt(name, change);
  for (const [name, { glob, offset, bytes }] of Object.entries(server.damage)) {
    for (const file of globSync(join(member.volume, glob))) overwrite(file, offset, bytes);
    await attempt(name);
  }
  // NATS writes some files only when it stops.
  member.restore(unfinished);
  for (const file of globSync(join(member.volume, server.damage['damaged-database']?.glob ?? ''))) overwrite(file);
  await attempt('damaged-database-after-kill');
  member.start();
  await cluster.serve([member]);
  await member.kill();
  member.restore(backup);
  await attempt('old-volume');
  for (const [name, change] of Object.entries(server.emptyStarts)) {
    member.restore();
    await attempt(name, change);
  }
  member.restore();
  member.start({ ...server.foreignStart, isAlone: true });
  await keep('other-cluster', member);
  await keep('peer-of-other-cluster', first);
}

function overwrite(path: string, offset = 0, bytes = 2 ** 16): void {
  if (!statSync(path).isFile()) return;
  const file = openSync(path, 'r+');
  writeSync(file, Buffer.alloc(Math.min(statSync(path).size, bytes), 'damage'), 0, undefined, offset);
  closeSync(file);
}

async function fullDisk({ server, cluster: create, keep }: Recorder): Promise<void> {
  const cluster = create();
  const [first, , member] = cluster.members;
  member.shrink();
  await cluster.start();
  const write = async () => {
    member.fill();
    await server.write(first, 2 ** 17);
  };
  await keep('full-disk', member, write);
  for (const name of ['full-disk-restarted', 'full-disk-first-start']) {
    await member.kill();
    if (name === 'full-disk-first-start') member.restore();
    member.fill();
    member.start();
    await keep(name, member, write);
  }
}

/** The copy is as Velero restores a namespace under another name: with the same volumes and settings. */
async function network({ cluster: create, keep }: Recorder): Promise<void> {
  const original = create();
  const [, , member] = original.members;
  const [, , copy] = create(original).members;
  await original.start();
  await member.kill();
  const backup = member.backUp('killed');
  member.start();
  await original.serve([member]);
  const attempt = async (name: string, each: Member) => {
    each.start();
    await keep(name, each);
    await each.kill();
  };
  await attempt('copy-without-volumes', copy);
  copy.restore(backup);
  await attempt('copy', copy);
  original.blockPeers();
  await member.kill();
  await attempt('blocked-restarted', member);
  original.unpublish();
  copy.restore(backup);
  await Promise.all([attempt('unpublished', member), attempt('copy-of-deleted', copy)]);
}

/** A node of Vault joins through the API port, and then waits for a leader that cannot reach it. */
async function blockedJoin({ server, cluster: create, keep }: Recorder): Promise<void> {
  if (!server.unseal) return;
  const cluster = create();
  const [first, , member] = cluster.members;
  cluster.blockPeers();
  first.start();
  await cluster.serve([first]);
  member.start();
  await keep('blocked-join-leader', first, async () => server.unseal?.(member));
  await keep('blocked-join', member);
}
