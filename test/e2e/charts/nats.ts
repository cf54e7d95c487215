/** The official NATS chart, with a fourth server so that a scale-down leaves room for three replicas. */
import { dirname } from 'node:path';

import { expect } from '@jest/globals';

import { blocksOf } from '../../documents/pages.ts';
import { buildNatsCli } from '../../testbed/build/nats.ts';
import { natsChart } from '../../testbed/nats-chart.ts';
import { NATS_PORTS } from '../../testbed/nats-cluster.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { selectedVersion } from '../harness/run/store-versions.ts';
import type { Chart } from './chart.ts';
import type { Journey } from './journey.ts';

const replicas = 4;
const preview = 'kubectl raft status sts/nats --replicas=3';

export function nats(namespace: string): Chart {
  return {
    manifests: natsChart(namespace, { replicas }),
    name: 'nats',
    voters: Array.from({ length: replicas }, (_, ordinal) => `nats-${ordinal}`),
    budget: 'nats',
    scaleDown: { statefulSet: 'nats', replicas: 3, voters: 3 },
    data: { write, read },
    withoutOperator: { replace: replaceStopped },
    steps: { rollout: addSystemUser, restart, scaleDown },
  };
}

/** Each key has an R3 stream of its own. NATS spreads them, so the last server gets some. */
async function write(journey: Journey, key: string): Promise<void> {
  await withCli(
    journey,
    `nats stream add ${key} --subjects=${key} --replicas=3 --defaults > /dev/null && nats pub -J ${key} ${key}`,
  );
}

async function read(journey: Journey): Promise<readonly string[]> {
  const streams = (await withCli(journey, 'nats stream ls --names')).match(/^before-.*/gm) ?? [];
  return Promise.all(
    streams.map(async (stream) => {
      const { data } = JSON.parse(await withCli(journey, `nats stream get ${stream} 1 --json`)) as { data: string };
      return atob(data);
    }),
  );
}

/** A stopped pod cannot list its consumers, so only the meta leader shows whether one exists only there. */
async function replaceStopped(journey: Journey, command: string): Promise<void> {
  const { site, namespace } = journey.user;
  await withCli(
    journey,
    `nats stream add WIDE --subjects=wide --replicas=${replicas} --defaults && nats consumer add WIDE shared --pull --defaults`,
  );
  const add =
    'nats consumer add WIDE single --pull --replicas=1 --defaults > /dev/null && nats consumer info WIDE single --json';
  await waitUntil('a consumer on nats-1', { timeout: 120_000, interval: 100 }, async () => {
    if ((await withCli(journey, add)).includes('"leader": "nats-1"')) return true;
    await withCli(journey, 'nats consumer rm WIDE single --force');
    return false;
  });
  await site.bed.agent.killAndStayDown(`${namespace}/nats-1`);
  await journey.until(
    `${command} --dry-run`,
    /Needs --accept-data-loss: No running pod has a copy of consumer single of \$G.WIDE\./,
  );
  // The server that would confirm the deletion is down.
  await withCli(journey, `nats request '$JS.API.CONSUMER.DELETE.WIDE.single' '' --timeout=1s || true`);
  await journey.until(`${command} --dry-run`, /^Dry run: nothing was changed\.$/m);
  await journey.succeed(`${command} --no-wait`);
  site.bed.agent.release(`${namespace}/nats-1`);
}

/** The rollout is the `helm upgrade` to which `init` refers. The chart has no user who may remove a server. */
async function addSystemUser(journey: Journey): Promise<void> {
  await journey.succeed(blockUnder('docs/stores/nats.md', 'Add the users'));
  const upgraded = natsChart(journey.user.namespace, { replicas, hasSystemUser: true, hasBudget: false });
  await journey.replacing(journey.podNames, async () => journey.user.apply(upgraded));
  await journey.rolledOut();
}

/** Also shows that the loss of which the plan warns is real. 2.10 has no TTLs. */
async function restart(journey: Journey): Promise<void> {
  if (selectedVersion('nats') === '2.10') return journey.restart();
  for (const stream of ['EXPIRING', 'MARKED']) {
    const add = `nats stream add ${stream} --subjects=${stream} --max-age=1s --allow-msg-ttl --defaults`;
    await withCli(journey, `${add} && nats pub -J ${stream} kept -H Nats-TTL:never`);
  }
  await withCli(journey, 'nats stream edit MARKED --subject-del-markers-ttl=1s --force > /dev/null');
  await journey.until('kubectl raft restart sts/nats --dry-run', /Nats-TTL: never.* affects 1 stream: \$G\/EXPIRING\./);
  await withCli(journey, 'nats stream get EXPIRING 1');

  await journey.restart();
  await withCli(journey, 'nats stream get MARKED 1');
  await expect(withCli(journey, 'nats stream get EXPIRING 1')).rejects.toThrow('no message found');
}

async function scaleDown(journey: Journey): Promise<void> {
  await journey.until('kubectl scale sts/nats --replicas=3 --dry-run=server 2>&1', 'Pod nats-3 holds streams');
  const { stderr: advice } = await journey.run('kubectl raft init sts/nats --guards');
  if (selectedVersion('nats') === '2.10') return expect(advice).toContain('removes no member on NATS 2.10');
  const init = `kubectl raft init sts/nats --guards ${/--password-secret=[-\w]+/.exec(advice)?.[0]}`;
  await journey.succeed(`${init} > nats.yaml && kubectl apply -f nats.yaml`);
  await journey.succeed(await journey.printed(init, /^kubectl patch raft .*Automatic/));

  await journey.succeed(await journey.printed(preview, /^kubectl patch raft .*"replicas":3/));
  await journey.check(({ stdout }) => /^ok .*permission to scale/m.test(stdout));
  if (selectedVersion('nats') !== '2.15') await moveStreams(journey);
  await journey.user.ready('nats', 3);
  await journey.settled(3);
}

/** Pastes all the moves that the status refers to. */
async function moveStreams(journey: Journey): Promise<void> {
  const scaled = `kubectl get raft nats -o 'jsonpath={.status.conditions[?(@.type=="Scaled")].message}'`;
  const [, list = preview] = /`(kubectl raft status [^`]+)`/.exec(await journey.until(scaled, 'nats request')) ?? [];
  const moves = (await journey.until(list, 'nats request')).match(/(?<=^ +)nats .*/gm) ?? [];
  await withCli(journey, [blockUnder('docs/guides/scale-down-nats.md', 'Scale down before 2.15'), ...moves].join('\n'));
}

function blockUnder(page: string, heading: string): string {
  const block = blocksOf(page).find(({ language, section }) => language === 'sh' && section === heading);
  if (!block) throw new Error(`${page} has no commands under "${heading}"`);
  return block.text;
}

/** As in the chart's `nats-box` pod. */
async function withCli(journey: Journey, script: string): Promise<string> {
  const { user } = journey;
  const PATH = `${dirname(await buildNatsCli(() => undefined))}:${user.env['PATH']}`;
  return journey.succeed(script, { PATH, NATS_URL: `nats://${user.addressOf('nats-0')}:${NATS_PORTS.nats}` });
}
