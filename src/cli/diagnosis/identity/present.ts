/** The name and the peer address that a pod's spec gives its server now. */
import type { StoreType } from '../../../api/stores.ts';
import { listAt } from '../../../kube/kube-object.ts';
import type { ServerPod } from '../../kube/server-pods.ts';
import { serverPods } from '../../kube/server-pods.ts';
import type { Pod, Snapshot } from '../../kube/snapshot.ts';
import { identitySettings } from './settings.ts';

/** A value is undefined if the spec does not show it, or a script completes it. */
export interface PresentIdentity {
  readonly pod: Pod;
  readonly container: string;
  readonly name: string | undefined;
  /** With its scheme, if the setting has one. */
  readonly address: string | undefined;
}

export function presentIdentities(store: StoreType, snapshot: Snapshot): readonly PresentIdentity[] {
  const { name, address } = identitySettings[store];
  return serverPods(store, snapshot).map((each) => ({
    pod: each.pod,
    container: each.server.name,
    name: resolved(name?.(each.server), each),
    address: resolved(address?.(each.server), each),
  }));
}

function resolved(value: string | undefined, { pod, server }: ServerPod): string | undefined {
  const fields = new Map<string | undefined, string | null>([
    ['metadata.name', pod.name],
    ['metadata.namespace', pod.namespace],
    ['status.podIP', pod.ip],
  ]);
  const { env = [] } = listAt(pod.spec, 'containers').find((each) => each.name === server.name) ?? {};
  const expanded = value?.replaceAll(/\$[({]?(\w+)[)}]?/g, (reference, variable: string) => {
    const path = env.findLast((each) => each.name === variable)?.valueFrom?.fieldRef?.fieldPath;
    return fields.get(path) ?? reference;
  });
  return /^[\w.:/[\]-]+$/.test(expanded ?? '') ? expanded : undefined;
}
