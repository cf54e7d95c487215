import type { Cause } from '../../../api/advice/causes.ts';
import type { Finding } from '../../../api/advice/finding.ts';
import type { Step } from '../../../api/advice/step.ts';
import type { StoreType } from '../../../api/stores.ts';
import { unpackLabels } from '../../../controller/cache/labels.ts';
import type { CachedSet } from '../../../controller/cache/projections.ts';
import { desiredPodsOf } from '../../../membership/model/observation.ts';
import type { Pod, Snapshot } from '../../kube/snapshot.ts';
import type { DraftReport } from '../report.ts';

/** The pods of a store that have to reach each other. */
export interface Peers {
  readonly namespace: string;
  readonly store: StoreType;
  readonly pods: readonly Peer[];
}

export interface Peer extends Omit<Pod, 'labels'> {
  readonly labels: ReadonlyMap<string, unknown>;
  readonly set: CachedSet;
  /** There is a leader, and it does not list the pod. */
  readonly isJoining: boolean;
  /** It leads, or follows the leader. */
  readonly isLive: boolean;
}

/** Something in a Service or a policy that keeps peers apart. */
export interface NetworkFault {
  readonly cause: Cause;
  readonly state: string;
  readonly step: Step;
  /** The pods that it cuts off. Empty if they are not known to depend on it. */
  readonly blocked: readonly string[];
  /** False if some clusters work in spite of it. */
  readonly isSure: boolean;
  /** Live peers that it should cut off too. Their connections may be older than the fault. */
  readonly isContradicted?: boolean;
}

export interface Checked {
  readonly faults: readonly NetworkFault[];
  readonly remarks: readonly Finding[];
}

/** Leaves out a StatefulSet that has no member while others do, such as that of Arc's compactor. */
export function peersOf({ namespace, store, members }: DraftReport, snapshot: Snapshot): Peers {
  const isMember = (name: string) => members.some(({ pod }) => pod === name);
  const hasLeader = members.some(({ role }) => role === 'leader');
  const all = [...snapshot.sets.values()];
  const joined = all.filter((set) => desiredPodsOf(set).some(isMember));
  const pods = (joined.length > 0 ? joined : all).flatMap((set) =>
    desiredPodsOf(set).flatMap((name) => {
      const pod = snapshot.pods.get(name);
      if (!pod || pod.terminating) return [];
      const isLive = members.some((member) => member.pod === name && member.state === 'live');
      return { ...pod, labels: unpackLabels(name, pod.labels), set, isJoining: hasLeader && !isMember(name), isLive };
    }),
  );
  return { namespace, store, pods };
}

/** The labels that select all these pods. Undefined unless they have one StatefulSet, whose selector has no expressions. */
export function selectorOf(pods: readonly Peer[]): Readonly<Record<string, string>> | undefined {
  const [set, ...others] = new Set(pods.map((pod) => pod.set));
  const terms = set?.selector.split(',') ?? [];
  if (!set || others.length > 0 || !terms.every((term) => term.includes('='))) return undefined;
  return Object.fromEntries(terms.map((term) => [term.slice(0, term.indexOf('=')), term.slice(term.indexOf('=') + 1)]));
}
