import { readFileSync } from 'node:fs';

import { expect } from '@jest/globals';
import { parse } from 'yaml';

import { NATS_SECRETS } from '../../testbed/nats-accounts.ts';
import { followPage, runScript } from '../harness/users/follow-page.ts';
import { onNats } from '../harness/stores/nats-scenario.ts';
import type { SpecOptions } from '../harness/raft-cluster.ts';

const page = 'docs/stores/nats.md';
const sample = 'config/samples/nats.yaml';

export const natsSample = onNats('2.15', 'manual: the example and the sample work as printed', async (scene) => {
  const { suite, namespace } = scene;
  const inNamespace = (script: string) => script.replaceAll(/^kubectl /gm, `kubectl -n ${namespace} `);
  const wait = (what: string) => `kubectl wait raft/nats --for=${what} --timeout=90s`;
  const keysOf = async (secret: string) =>
    Object.keys(
      JSON.parse(await suite.kubectl(['get', 'secret', secret, '-n', namespace, '-o=jsonpath={.data}'])) as object,
    );

  await followPage(suite.bed, page, 'Add the users', inNamespace);
  expect(await keysOf(NATS_SECRETS.system.name)).toEqual(['password', 'username']);
  expect(await keysOf(NATS_SECRETS.accounts.name)).toEqual(['raftcluster-orders']);

  // The store replaces those passwords with ones that the leak check knows, and adds its second account.
  const store = await scene.store(4, { name: 'nats' });
  await suite.crds();
  await scene.operator();
  scene.skipTimings();

  await followPage(suite.bed, page, 'Example', (script) => inNamespace(`${script}${wait('condition=Ready')}`));
  const steps = [
    `kubectl apply -f ${sample}`,
    wait("jsonpath='{.status.observedGeneration}'=2"),
    wait('condition=Ready'),
  ];
  await runScript(suite.bed, inNamespace(steps.join('\n')));

  // The sample's references are first used by a removal.
  const { spec } = parse(readFileSync(new URL(`../../../${sample}`, import.meta.url), 'utf8')) as { spec: SpecOptions };
  const raft = await scene.raftCluster({ ...spec, removal: { mode: 'Automatic' } }, 'nats');
  await store.scaleTo(3);
  await raft.settledAs({ voters: ['nats-0', 'nats-1', 'nats-2'], tolerance: 1 }, store);
  scene.expectDeletes([{ member: 'nats-3', status: 200 }]);
});
