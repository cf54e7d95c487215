import { expect } from '@jest/globals';

import { waitUntil } from '../../testbed/wait-until.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { Provisioner } from '../harness/setup/provisioner.ts';
import type { User } from '../plugin/user.ts';
import type { Chart } from './chart.ts';
import { Journey } from './journey.ts';

const waitOptions = { timeout: 180_000, interval: 1000 };

/** Every command that applies to a cluster without the CRD, as the owner of the namespace. */
export async function withoutOperator(user: User, chart: Chart): Promise<void> {
  const provisioner = new Provisioner(user.site.bed.kube, user.namespace);
  await Journey.take(user, chart, runEveryCommand).finally(async () => provisioner.end());
}

async function runEveryCommand(journey: Journey): Promise<void> {
  const { name, voters, data, withoutOperator: own } = journey.chart;
  await waitUntil('a write', waitOptions, async () => data?.write(journey, 'before-restart').then(() => true));
  const path = `/apis/raftcluster.dev/v1alpha1/namespaces/${journey.user.namespace}/raftclusters`;
  expect((await journey.run(`kubectl get --raw ${path}`)).stderr).toContain('Forbidden');
  const store = `sts/${name} ${(await own?.credentials?.()) ?? ''}`;
  const whole = new RegExp(`Healthy[^]*Voters ${voters.length}, live ${voters.length},`);
  await journey.until(`kubectl raft status ${store}`, whole);
  const screens = [
    [`status ${store} -o wide`, 'Healthy'],
    [`status ${name}`, `status sts/${name}`],
    ['status', 'No RaftClusters found'],
    ['scan --use-secrets', `\n${name} `],
    [`init ${store}`, 'kind: RaftCluster'],
    ['version', 'operator: not installed'],
    ['check', 'is not installed'],
    [`suspend ${name}`, 'does not exist'],
  ] as const;
  for (const [command, expected] of screens)
    expect(await journey.until(`kubectl raft ${command} 2>&1`, expected)).not.toContain('Missing permission');

  await journey.attending(async () => void (await journey.succeed(`kubectl raft restart ${store} --yes`)));
  const replace = `kubectl raft replace ${store} --pod=${voters[1]}`;
  await journey.until(`${replace} --dry-run 2>&1`, /Steps: [^]*The real run needs --no-backup\./);
  await own?.replace(journey, `${replace} --no-backup --yes`);
  await journey.until(`kubectl raft status ${store}`, whole);
  expectSafe(await waitUntil('the data', waitOptions, async () => data?.read(journey))).toEqual(['before-restart']);
  await expectCauseOfMissingPod(journey, store);
}

/** Only an event says why, and the built-in roles of older Kubernetes versions cannot read it through every API. */
async function expectCauseOfMissingPod({ user, chart: { name, voters } }: Journey, store: string): Promise<void> {
  await user.run(
    `kubectl label namespace ${user.namespace} pod-security.kubernetes.io/enforce=restricted`,
    user.asAdmin,
  );
  await user.run(`kubectl scale sts/${name} --replicas=${voters.length + 1}`, user.asOwner);
  expect(await user.until(`kubectl raft status ${store}`, 'violates PodSecurity', user.asOwner)).toMatchObject({
    code: 1,
  });
}
