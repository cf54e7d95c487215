import { readFileSync } from 'node:fs';
import { constants } from 'node:os';
import { dirname } from 'node:path';

import { tail } from '../../../../src/cli/diagnosis/logs/logged-cause.ts';
import { served } from '../../../testbed/node-agent/container-logs.ts';
import { waitUntil } from '../../../testbed/wait-until.ts';
import { expectedCause } from '../expected.ts';
import { causeOf } from '../recordings.ts';
import type { Recording } from '../recordings.ts';
import { patience } from './cluster.ts';
import type { Member } from './cluster.ts';

/** Milliseconds for which a log that must show no cause is watched. */
const CONTROL = 3000;

/** The member's log once it has exited, shows the expected cause, or has had the time to. */
export async function keep(title: string, name: string, member: Member, meanwhile?: () => Promise<unknown>) {
  const expected = expectedCause(title, name);
  const { watchFor = CONTROL } = member.cluster.site.server;
  const watchedUntil = Date.now() + watchFor;
  const read = async () => recordingOf(title, name, member);
  await waitUntil(name, patience(), async () => {
    if (member.process.over) return true;
    const cause = causeOf(await read())?.cause;
    // NATS logs one wait for routes at every start. The plugin ignores a pod that new, but `causeOf` does not.
    const isFound = expected ? cause === expected : Date.now() >= watchedUntil && cause !== 'PeerUnreachable';
    // etcd names its peers before it fails because of them.
    if (isFound && Date.now() >= watchedUntil - (expected === 'OtherNamespace' ? 0 : watchFor)) return true;
    await Promise.allSettled([member.cluster.site.server.unseal?.(member), meanwhile?.()]);
    return false;
  }).catch(() => undefined);
  return read();
}

async function recordingOf(server: string, name: string, member: Member): Promise<Recording> {
  const { log, over, exited, startedAt } = member.process;
  const exit = over ? await exited : undefined;
  const query = new URLSearchParams({ timestamps: 'true', tailLines: String(tail.tailLines) });
  return {
    type: member.cluster.site.server.type,
    server,
    name,
    pod: member.name,
    end: Date.now(),
    exitCode: exit?.signal ? 128 + constants.signals[exit.signal] : (exit?.code ?? undefined),
    log: scrubbed(served(readFileSync(log, 'utf8'), startedAt, query).toString(), member),
  };
}

/** With the paths, namespaces and addresses of pods, instead of those of this run. */
function scrubbed(log: string, { folder, cluster }: Member): string {
  const { site, peers } = cluster;
  return log
    .replaceAll(folder, '')
    .replaceAll(dirname(site.binary), '/usr/bin')
    .replaceAll(`.${cluster.namespace}.`, '.demo.')
    .replaceAll(`.${peers.namespace}.`, '.original.')
    .replaceAll(`127.1.${cluster.id}.`, '10.0.0.')
    .replaceAll(`127.1.${peers.id}.`, '10.0.1.');
}
