import { readFileSync } from 'node:fs';

import { parse } from 'yaml';

import { followPage, runScript } from '../harness/follow-page.ts';
import { onNats } from '../harness/nats-scenario.ts';
import type { SpecOptions } from '../harness/raft-cluster.ts';

const sample = 'config/samples/nats.yaml';

export const natsSample = onNats('2.15', 'manual: the example and the sample work as printed', async (scene) => {
  const { suite, namespace } = scene;
  const inNamespace = (script: string) => script.replaceAll(/^kubectl /gm, `kubectl -n ${namespace} `);
  const wait = (what: string) => `kubectl wait raft/nats --for=${what} --timeout=90s`;
  const store = await scene.store(4, { name: 'nats' });
  await suite.crds();
  await scene.operator();
  scene.timeNothing();

  await followPage(suite.bed, 'docs/stores/nats.md', 'Example', (script) =>
    inNamespace(`${script}${wait('condition=Ready')}`),
  );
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
