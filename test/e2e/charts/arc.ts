/** Arc's chart with its defaults, which include no bootstrap token. The emulator stores no data. */
import { expect } from '@jest/globals';

import { arcChart, GENERATED_TOKEN } from '../../testbed/arc-chart.ts';
import type { ArcRelease } from '../../testbed/arc-chart.ts';
import { ArcNode } from '../../testbed/arc-node.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import type { Chart } from './chart.ts';
import { commandsIn } from './journey.ts';
import type { Journey } from './journey.ts';

const [writer, reader, compactor] = ['arc-enterprise-writer', 'arc-enterprise-reader', 'arc-enterprise-compactor'];
const status = `kubectl raft status ${writer}`;

/** Up to 26.09.1, the chart's default: three voters, of which the writer is the only seed. */
export function oneWriterAndVotingReaders(namespace: string): Chart {
  return {
    ...release(namespace, 'A', 1),
    voters: [...podsOf(writer, 1), ...podsOf(reader, 2)],
    scaleDown: { statefulSet: reader, replicas: 1, voters: 2 },
    steps: {
      rollout: rolloutBesideLeadingReader,
      restart: restartWhileWriterLeads,
      scaleDown: scaleDownWithoutCompactor,
    },
  };
}

export function threeWritersAndVotingReaders(namespace: string): Chart {
  return {
    ...release(namespace, 'A', 3),
    voters: [...podsOf(writer, 3), ...podsOf(reader, 2)],
    scaleDown: { statefulSet: reader, replicas: 1, voters: 4 },
  };
}

/** From 26.09.2, the chart's default. */
export function threeVotingWriters(namespace: string): Chart {
  return {
    ...release(namespace, 'B', 3),
    voters: podsOf(writer, 3),
    scaleDown: { statefulSet: writer, replicas: 2, voters: 2 },
  };
}

/** From 26.09.2 the writer is the only voter, so the guards hold it until the user accepts the outage. */
export function oneVotingWriter(namespace: string): Chart {
  const voters = podsOf(writer, 1);
  const others = [...podsOf(reader, 2), ...podsOf(compactor, 1)];
  const check = async (journey: Journey) =>
    journey.check(({ stdout }) => {
      const notOk = stdout.match(/^(FAILED|unknown|off) .*/gm) ?? [];
      return notOk.length === 1 && /Drains are guarded\. EvictionsBlocked: .*needs three voters/.test(notOk[0]);
    });
  const drain = async (journey: Journey) => {
    await journey.drain(others);
    const refused = await journey.run(`kubectl delete pod ${writer}-0 --dry-run=server`);
    expectSafe(refused.stderr).toContain('denied request');
    await journey.succeed(await journey.printed('kubectl raft check', / guard lift /));
    await journey.drain(voters, 0);
    await journey.succeed(await journey.printed('kubectl raft check', / guard restore /));
    await check(journey);
  };
  const rollout = async (journey: Journey) => {
    const before = journey.pods.ready.get(`${writer}-0`);
    const bypass = async () => {
      await journey.succeed(`kubectl rollout restart ${journey.targets}`);
      const command = await journey.printed(`${status} -o wide`, / guard bypass /);
      expect(journey.pods.ready.get(`${writer}-0`)).toBe(before);
      await journey.succeed(`${command} --yes`);
    };
    await journey.replacing(journey.podNames, bypass, 0);
    await journey.rolledOut();
  };
  const restart = async (journey: Journey) => {
    const command = `kubectl raft restart ${journey.flags} --yes`;
    expect(await journey.run(command)).toMatchObject({ code: 1, stderr: expect.stringContaining('three voters') });
    await journey.replacing([`${reader}-0`], async () => void (await journey.succeed(`${command} --pod=${reader}-0`)));
  };
  return {
    ...release(namespace, 'B', 1),
    voters,
    scaleDown: { statefulSet: reader, replicas: 1, voters: 1 },
    steps: { check, drain, rollout, restart },
  };
}

function release(namespace: string, generation: ArcRelease['generation'], writers: number) {
  const manifests = arcChart({ namespace, name: 'arc-enterprise', generation, writers, readers: 2, compactor: true });
  return { manifests, name: writer, credentials: tokenFromLog };
}

async function tokenFromLog(journey: Journey, scan: string): Promise<string> {
  journey.user.keepSecret(GENERATED_TOKEN);
  const [store = 'false', query = ''] = commandsIn(scan);
  await journey.succeed(store);
  return query.replace('kubectl raft status ', '');
}

/** While a reader leads, as one may after the drain, the writer could not rejoin. */
async function rolloutBesideLeadingReader(journey: Journey): Promise<void> {
  await leadBy(`${reader}-0`, journey);
  const before = journey.pods.ready.get(`${writer}-0`);
  await journey.replacing(podsOf(writer, 1), async () => {
    await journey.succeed(`kubectl rollout restart sts/${writer}`);
    await waitUntil('the writer to win an election', { timeout: 300_000, interval: 1000 }, async () => {
      const eviction = commandsIn((await journey.run(status)).stdout).find((each) => each.includes('/eviction '));
      // The budget refuses until the last leader is back.
      if (eviction !== undefined) await journey.run(eviction);
      return journey.pods.ready.get(`${writer}-0`) !== before;
    });
  });
  await leadBy(`${writer}-0`, journey);
  await journey.rollout();
}

async function restartWhileWriterLeads(journey: Journey): Promise<void> {
  await leadBy(`${writer}-0`, journey);
  await journey.restart();
}

/** Only the emulator can transfer leadership. */
async function leadBy(pod: string, journey: Journey): Promise<void> {
  const nodeOf = (name: string) => new ArcNode(journey.user.addressOf(name), { token: GENERATED_TOKEN });
  await waitUntil(`${pod} to lead`, { timeout: 60_000, interval: 500 }, async () => {
    const leader = await nodeOf(`${writer}-0`).leader();
    if (leader !== pod) await nodeOf(leader).transferLeadershipTo(pod);
    return leader === pod;
  });
}

/** The compactor counts as a fourth voter, until the user follows the advice that the refusal leads to. */
async function scaleDownWithoutCompactor(journey: Journey): Promise<void> {
  const refused = await journey.until(`kubectl scale sts/${reader} --replicas=1 2>&1`, 'lowest safe replica count');
  const describe = /`(kubectl describe .*?)`/.exec(refused)?.[1] ?? 'false';
  await journey.until(describe, new RegExp(`${compactor} has no member.*remove it from spec.members`));
  const members = [writer, reader].map((statefulSet) => ({ statefulSet }));
  await journey.succeed(`kubectl patch raft ${writer} --type=merge -p '${JSON.stringify({ spec: { members } })}'`);
  await journey.scaleDown();
}

function podsOf(statefulSet: string, replicas: number): readonly string[] {
  return Array.from({ length: replicas }, (_, ordinal) => `${statefulSet}-${ordinal}`);
}
