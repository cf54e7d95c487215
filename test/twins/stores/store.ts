import type { Manifest } from '../../testbed/kube-object.ts';
import type { RunningPod } from '../../testbed/node-agent/agent.ts';
import type { Probe } from '../../testbed/node-agent/pod.ts';
import type { Desired } from '../desired.ts';
import type { Setup } from '../history.ts';

/** What a store needs to know of its twin. */
export interface Site {
  readonly namespace: string;
  readonly setup: Omit<Setup, 'store' | 'backoff'> & { readonly store: { readonly name: string } };
  readonly desired: () => Desired;
  /** The pods that have a process. */
  readonly running: () => readonly RunningPod[];
  /** Whether the volume that this pod had for its data still exists. */
  readonly hasVolumeOf: (pod: RunningPod) => boolean;
}

/** The manifests and the client of one store in one twin. */
export interface Store {
  /** `spec.store` and `spec.admin` of its RaftCluster. */
  readonly spec: object;
  /** The Secret with the credentials that can change. */
  readonly secret: string;
  /** A variable that the server parses at startup, and a valid value. */
  readonly setting: { readonly name: string; readonly value: string };
  readonly probes: Readonly<Record<'process' | 'cluster', NonNullable<Probe['httpGet']>>>;
  /** The client writes to each of these. */
  readonly collections: readonly string[];
  /** With the data on a PVC. Covers the credentials, and the templates `renaming`, `starved` and `otherDirectory`. */
  manifests(): readonly Manifest[];
  /** Throws until the cluster has formed and is ready for the first write. */
  prepare(): Promise<void>;
  /** Resolves if this pod acknowledges the write. */
  write(pod: RunningPod, collection: string, id: string): Promise<void>;
  /** The IDs in a collection, as the leader of this pod knows them. */
  read(pod: RunningPod, collection: string): Promise<readonly string[]>;
  setQuotaAlarm?(pod: RunningPod, isRaised: boolean): Promise<void>;
  close?(): Promise<void>;
}
