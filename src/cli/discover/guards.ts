/** What `init --guards` adds to a manifest, and says about it. */
import type { Message } from '../../api/advice/message.ts';
import { step } from '../../api/advice/step.ts';
import { text } from '../../api/advice/text.ts';
import type { RaftClusterObject } from '../../controller/cache/resource.ts';
import { jsonField } from '../../kube/kube-object.ts';
import { textAt } from '../kube/api.ts';

interface Manifest {
  readonly metadata: object;
  readonly spec: object;
}

const syncOptionsKey = 'argocd.argoproj.io/sync-options';

/** Other settings of the guards, such as `spareVoters`, are kept. `stored` is the RaftCluster, if it exists. */
export function withAllGuards({ metadata, spec }: Manifest, stored: RaftClusterObject | undefined): Manifest {
  return {
    metadata: { ...metadata, ...merged(metadata, 'annotations', keepAnnotations(stored)) },
    spec: {
      ...spec,
      scaleDownGuard: 'Enforce',
      ...merged(spec, 'disruptionGuard', { evictions: true, rollouts: true }),
      ...merged(spec, 'deletionGuard', { volumes: true, pods: true, raftCluster: true }),
    },
  };
}

function merged(parent: object, field: string, added: object): object {
  return { [field]: Object.assign({}, jsonField(parent, field), added) };
}

/** With these, Flux, Argo CD and Helm skip the RaftCluster, instead of failing when its deletion is refused. */
function keepAnnotations(stored: RaftClusterObject | undefined): object {
  const options = textAt(stored, 'metadata', 'annotations', syncOptionsKey)?.split(',') ?? [];
  const others = options.map((option) => option.trim()).filter((option) => !/^(Prune=|Delete=|$)/.test(option));
  return {
    'kustomize.toolkit.fluxcd.io/prune': 'disabled',
    [syncOptionsKey]: [...others, 'Prune=false', 'Delete=false'].join(','),
    'helm.sh/resource-policy': 'keep',
  };
}

export function guardNotes(namespace: string, faultTolerance: number | undefined): readonly Message[] {
  const check = step({ kind: 'CheckInstallation', namespace }, { lead: 'After you apply it, run' });
  return [
    ...(faultTolerance !== undefined && faultTolerance < 1
      ? ['Warning: no voter can be spared now, so the guards will block every drain and rollout until one can.']
      : []),
    text`The guards need more than this manifest (docs/guides/protect.md). ${check}`,
  ];
}
