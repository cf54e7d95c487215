import type { Identified, KubeObject } from '../../kube/kube-object.ts';
import type * as k8s from '../../kube/models.ts';
import { persistentVolumeClaims } from '../../kube/resource.ts';
import { Reflector } from '../../kube/watch/reflector.ts';
import type { ReflectorOptions } from '../../kube/watch/reflector.ts';
import type { KnownBudgets } from '../../membership/model/budget.ts';
import { describeRefusal } from './budget.ts';

interface PvcWatchOptions extends Pick<ReflectorOptions<Identified>, 'client' | 'clock' | 'random' | 'log'> {
  readonly namespace: string | undefined;
  /** Without a namespace, the state of the watch has changed. */
  readonly onChange: (scope: { readonly namespace?: string }) => void;
}

/** Watches PVCs, and keeps only those that are being deleted. Nothing on a pod shows that its next restart loses its volume. */
export class PvcWatch {
  readonly #reflector: Reflector<Identified, k8s.PersistentVolumeClaim>;

  constructor({ client, clock, random, log, namespace, onChange }: PvcWatchOptions) {
    this.#reflector = new Reflector({
      client,
      clock,
      random,
      log,
      resource: persistentVolumeClaims,
      selection: { namespace },
      project: projectDeleting,
      onEvent: ({ type, object }) => {
        if (type !== 'updated') onChange({ namespace: object.namespace });
      },
      onSynced: () => onChange({}),
      onWatchError: (error) => {
        if (error) log.warn({ resource: persistentVolumeClaims.plural, code: error.code }, error.message);
        onChange({});
      },
    });
  }

  async run(signal: AbortSignal): Promise<void> {
    await this.#reflector.run(signal);
  }

  factsOf(
    namespace: string,
    pods: readonly { readonly name: string }[],
  ): Pick<KnownBudgets, 'deletingPvcs' | 'pvcProblem'> {
    const { synced, watchError } = this.#reflector.state;
    if (watchError?.code === 'forbidden') return { pvcProblem: describeRefusal('watch PVCs', 'evictions', watchError) };
    if (!synced) return {};
    const names = Array.from(this.#reflector.store.list(namespace), ({ name }) => name);
    return { deletingPvcs: names.filter((pvc) => pods.some(({ name }) => pvc.endsWith(`-${name}`))) };
  }
}

function projectDeleting({ metadata }: KubeObject): Identified | undefined {
  const { name, namespace = '', uid, resourceVersion, deletionTimestamp } = metadata;
  return deletionTimestamp === undefined ? undefined : { name, namespace, uid, resourceVersion };
}
