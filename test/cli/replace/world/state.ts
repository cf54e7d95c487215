/** Everything that outlasts a run of the command, as plain data. A copy of it is what a killed run leaves behind. */
export interface State {
  /** The provisioner has no room for more. */
  maxVolumes?: number;
  readonly setup: Setup;
  /** Monotonic milliseconds. */
  now: number;
  /** For UIDs, volume names and member IDs. */
  serial: number;
  /** By plural, then by name. */
  readonly objects: Record<string, Record<string, Stored>>;
  /** By the name of the PersistentVolume, or by the UID of a pod with an `emptyDir`. */
  readonly disks: Record<string, Disk>;
  readonly cluster: Cluster;
  /** The pods whose process has failed, and does not start. */
  failed: string[];
  readonly newVolumes: string[];
  /** What must never happen, in words. */
  readonly violations: string[];
}

export interface Setup {
  /** Default: 3. */
  readonly replicas?: number;
  /** How a pod starts. Default: `adds`. */
  readonly start?: 'adds' | 'repairs' | 'fixed' | 'bootstraps' | 'file';
  /** The pods that crash-loop on their volume. */
  readonly damaged?: readonly string[];
  /** The pod whose node is off, and which has the only access to its volume. */
  readonly stranded?: string;
  /** The pod that no node takes while it has its old volume. */
  readonly unscheduled?: string;
  readonly isOrdered?: boolean;
  readonly hasEmptyDir?: boolean;
  /** The pod spec of another store, which mounts the volume `data`. Its pods start whatever the others do. */
  readonly otherStore?: { readonly containers: readonly object[]; readonly volumes?: readonly object[] };
}

export interface Stored {
  metadata: {
    name: string;
    namespace?: string;
    uid: string;
    resourceVersion: string;
    generation?: number;
    creationTimestamp?: string;
    deletionTimestamp?: string;
    deletionGracePeriodSeconds?: number;
    finalizers?: string[];
    labels?: Record<string, string>;
    annotations?: Record<string, string>;
    ownerReferences?: object[];
  };
  spec: Record<string, unknown>;
  status?: Record<string, unknown>;
}

export interface Disk {
  /** Absent while it is empty. */
  member?: number;
  /** The length of its log. */
  writes: number;
  isDamaged?: boolean;
}

export interface Cluster {
  members: Member[];
  leader: number | undefined;
  term: number;
  acknowledged: number;
  /** The members with a CORRUPT alarm. */
  alarms: number[];
  /** By pod, the disk on which its process runs. */
  readonly running: Record<string, string>;
}

export interface Member {
  readonly id: number;
  readonly pod: string;
  isLearner: boolean;
  hasStarted: boolean;
}

export function copyOf<T>(value: T): T {
  return JSON.parse(JSON.stringify(value)) as T;
}

export function wallTime({ now }: State): number {
  return Date.UTC(2027, 0, 1) + now;
}

export function podNames({ replicas = 3 }: Setup): readonly string[] {
  return Array.from({ length: replicas }, (_, ordinal) => `db-${ordinal}`);
}
