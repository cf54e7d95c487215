import { join } from 'node:path';
import { budgetNameOf } from '../../src/api/disruption-guard.ts';
import type { KubeObject } from '../testbed/kube-object.ts';
import { expectNoHarm, expectThat } from './expect-that.ts';
import { NAMESPACE, type Stage } from './stage.ts';

const PERMISSION = 'config/rbac-disruption/cluster-role.yaml';

interface Pod extends KubeObject {
  readonly spec: { readonly nodeName: string; readonly volumes?: readonly { readonly emptyDir?: object }[] };
}

/** Enables the disruption guard for evictions, on a cluster that can spare one voter. */
export async function guardEvictions(stage: Stage): Promise<void> {
  const { screen, set } = stage;
  screen.text('First, enable the disruption guard. It maintains a PodDisruptionBudget from the live voters.');
  screen.gap();
  screen.command(`kubectl apply -f ${PERMISSION}`);
  await stage.kubectl('apply', '-f', join(import.meta.dirname, '../..', PERMISSION));
  const patch = JSON.stringify({ spec: { disruptionGuard: { evictions: true } } });
  screen.command(`kubectl patch raft ${set} --type=merge -p '${patch}'`);
  await stage.kubectl('patch', 'raft', set, '--type=merge', '-p', patch);
  await evictionsAllowed(stage, 1);
  await stage.show('get', 'pdb');
  screen.gap();
}

/** While a voter is down, a drain must not evict `name`, the pod of a live voter. */
export async function refuseEviction(stage: Stage, name: string): Promise<void> {
  const { bed, kubeconfig, screen } = stage;
  const ref = { apiVersion: 'v1', kind: 'Pod', namespace: NAMESPACE, name };
  const { metadata, spec } = await bed.kube.get<Pod>(ref);
  await evictionsAllowed(stage, 0);
  screen.text(`Evicting ${name} now would break quorum, so a node drain is refused:`);
  screen.gap();
  const drain = [
    'drain',
    spec.nodeName,
    `--pod-selector=statefulset.kubernetes.io/pod-name=${name}`,
    '--timeout=1s',
    ...(spec.volumes?.some(({ emptyDir }) => emptyDir) === true ? ['--delete-emptydir-data'] : []),
  ];
  screen.command(`kubectl ${drain.join(' ')}`);
  const { stderr } = await bed.kubectl(drain, { kubeconfig });
  const after = await bed.kube.get<Pod>(ref);
  expectNoHarm(after.metadata.uid === metadata.uid && !after.metadata.deletionTimestamp, `${name} kept running`);
  const [, attempt, refusal] = /^(error when evicting .*?:) (Cannot evict pod .*)$/m.exec(stderr) ?? [];
  expectThat(refusal !== undefined, `the eviction of ${name} was refused`);
  screen.output(`${attempt}\n${refusal}`);
  await stage.show('uncordon', spec.nodeName);
}

/** Waits until Kubernetes has calculated this many allowed disruptions for the current budget. */
async function evictionsAllowed(stage: Stage, count: number): Promise<void> {
  const path = '-o=jsonpath={.metadata.generation} {.status.observedGeneration} {.status.disruptionsAllowed}';
  await stage.screen.quietStep('waiting for the budget', () =>
    stage.until(`a budget that allows ${count} evictions`, async () => {
      const [generation, observed, allowed] = (await stage.kubectl('get', 'pdb', budgetNameOf(stage.set), path)).split(
        ' ',
      );
      return generation === observed && Number(allowed) === count;
    }),
  );
}
