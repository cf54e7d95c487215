/** A history as data: how a store is installed, and what then happens to it. */
export interface History {
  readonly setup: Setup;
  /** In chronological order. Steps of the same second are applied as one commit. */
  readonly steps: readonly Step[];
}

export interface Setup {
  readonly store: EtcdOptions | NatsOptions | ArcOptions;
  /** Of the StatefulSet that is scaled. On Arc, these are the readers. */
  readonly replicas: number;
  readonly policy: 'Parallel' | 'OrderedReady';
  /** What the readiness probe checks. */
  readonly probe: 'none' | 'process' | 'cluster';
  /** `unpartitioned` is RollingUpdate without a `rollingUpdate` block. */
  readonly strategy: 'RollingUpdate' | 'unpartitioned' | 'OnDelete';
  readonly minReadySeconds: number;
  /** Seconds until the kubelet writes a changed Secret into running pods. */
  readonly secretDelay: number;
  readonly storage: 'pvc' | 'emptyDir' | 'emptyDirBesidePvc';
  /** `short` restarts a container within 6 s. */
  readonly backoff: 'kubelet' | 'short';
}

export interface EtcdOptions {
  readonly name: 'etcd';
  /** Mutual TLS for clients and peers. */
  readonly tls: boolean;
  /** After a CA change, the client can still use the previous certificate. */
  readonly clientKeepsOldCa: boolean;
  /** The operator has a Secret of its own, which a CA change leaves out. */
  readonly operatorKeepsOldCa: boolean;
  readonly startup: 'fixedList' | 'sample';
  /** The ordinal of the first leader. */
  readonly leader: number;
}

export interface NatsOptions {
  readonly name: 'nats';
  /** A stream in memory, beside the one on disk. */
  readonly memoryStream: boolean;
  /** The ordinal of the first leader of the meta group. Default: whichever is elected. */
  readonly leader?: number;
}

export interface ArcOptions {
  readonly name: 'arc';
  readonly writers: 1 | 3;
  /** In A, readers vote and the compactor never joins. */
  readonly generation: 'A' | 'B';
  readonly compactor: boolean;
}

/** `starved` sets a storage limit that is too low for the data. */
export type Template =
  | 'good'
  | 'crashing'
  | 'hanging'
  | 'neverReady'
  | 'renaming'
  | 'starved'
  | 'otherDirectory'
  | 'newClaim';

export interface PodFailure {
  readonly kind: 'crash' | 'hang' | 'badConfig' | 'fullDisk' | 'lostNode';
  readonly pods: readonly string[];
}

export type Failure =
  | PodFailure
  /** etcd's NOSPACE alarm. */
  | { readonly kind: 'quota' }
  /** A new CA, token or password. A Secret with a new name also changes the pod template. */
  | { readonly kind: 'credentials'; readonly secret: 'same' | 'new' };

export type Action =
  | { readonly do: 'fail' | 'recover'; readonly failure: Failure }
  /** Release 0 is the one that was installed. */
  | { readonly do: 'release'; readonly release: number; readonly template: Template }
  | { readonly do: 'drain'; readonly pods: readonly string[] }
  | { readonly do: 'scale'; readonly replicas: number }
  /** Commits the bypass annotation. */
  | { readonly do: 'annotate' }
  /** These do nothing in the plain twin. */
  | { readonly do: 'suspend' | 'resume' | 'restartOperator' };

/** `at` is in seconds. */
export type Step = Action & { readonly at: number };

/** The second by which every step has taken effect. */
export function endOf({ setup, steps }: History): number {
  const changesSecret = (step: Step) => 'failure' in step && step.failure.kind === 'credentials';
  return Math.max(...steps.map((step) => step.at + (changesSecret(step) ? setup.secretDelay : 0)));
}

export function describeHistory({ setup: { store, ...setup }, steps }: History): string {
  const { name, ...options } = store;
  const settings = Object.entries({ ...options, ...setup }).map(([key, value]) => `${key}=${String(value)}`);
  return `${name} ${settings.join(' ')}: ${steps.map((step) => `${step.at}s ${describeAction(step)}`).join(', ')}`;
}

export function describeAction(action: Action): string {
  switch (action.do) {
    case 'fail':
      return describeFailure(action.failure);
    case 'recover':
      return action.failure.kind === 'credentials' ? 'old credentials' : `${action.failure.kind} passes`;
    case 'release':
      return action.release === 0 ? 'revert' : `${action.template} template v${action.release}`;
    case 'drain':
      return `drain ${action.pods.join(' ')}`;
    case 'scale':
      return `scale to ${action.replicas}`;
    case 'annotate':
      return 'bypass annotation';
    case 'restartOperator':
      return 'operator restart';
    case 'suspend':
    case 'resume':
      return action.do;
  }
}

function describeFailure(failure: Failure): string {
  if (failure.kind === 'credentials') return `new credentials in the ${failure.secret} Secret`;
  return failure.kind === 'quota' ? 'quota exceeded' : `${failure.kind} of ${failure.pods.join(' ')}`;
}
