import { existsSync } from 'node:fs';
import { basename, delimiter, dirname, join } from 'node:path';
import type { KubeClient } from '../kube-client.ts';
import type { ProcessSpec } from '../processes.ts';
import type { RunFolder } from '../run-folder.ts';
import { environment, expand } from './environment.ts';
import { onHost } from './mounts.ts';
import { onPodNetwork } from './pod-network.ts';
import { type Container, keyOf, type KeyRef, type Pod } from './pod.ts';
import { dataOf, fillVolumes, mountsOf, podFolder } from './volumes.ts';

export interface Host {
  readonly kube: KubeClient;
  readonly run: RunFolder;
  /** Image name to executable. */
  readonly images: Readonly<Record<string, string>>;
  readonly hostIP: string;
  /** What this host adds to a process's environment. */
  readonly extraEnv: (pod: Pod, address: string) => Readonly<Record<string, string>>;
}

/** The container cannot start yet. `reason` is what a kubelet reports meanwhile. */
export class StartError extends Error {
  readonly reason: 'ImagePullBackOff' | 'ContainerCreating';

  constructor(reason: StartError['reason'], message: string) {
    super(message);
    this.reason = reason;
  }
}

/**
 * The local process for a pod's container, or for another `command` in it. Throws while a referenced Secret, key or PVC
 * is missing, and the caller then retries.
 */
export async function containerProcess(
  host: Host,
  pod: Pod,
  container: Container,
  address: string,
  command: Pick<Container, 'command' | 'args'> = container,
): Promise<ProcessSpec> {
  const executable = host.images[container.image];
  if (executable === undefined) throw new StartError('ImagePullBackOff', `no image ${container.image} on this host`);
  if (container.envFrom !== undefined) throw new Error('envFrom is not supported by the node agent');
  const folders = await fillVolumes(host.kube, host.run, pod).catch((error: unknown) => {
    throw new StartError('ContainerCreating', String(error));
  });
  const mounts = mountsOf(container, folders);
  const variables = environment(container.env ?? [], {
    pod,
    podIP: address,
    hostIP: host.hostIP,
    secret: await lookup(host.kube, 'Secret', pod, container),
    configMap: await lookup(host.kube, 'ConfigMap', pod, container),
  });
  const here = (text: string): string => onPodNetwork(onHost(text, mounts), address);
  const [file = executable, ...args] = commandOf(command, executable).map((word) => here(expand(word, variables)));
  const own = Object.entries(variables).map(([name, value]) => [name, here(value)] as const);
  return {
    name: keyOf(pod),
    file,
    args,
    folder: podFolder(host.run, pod),
    log: logFile(host.run, pod),
    env: {
      PATH: [dirname(executable), process.env['PATH']].join(delimiter),
      HOSTNAME: pod.spec.hostname ?? pod.metadata.name,
      // For a server that reports its own paths.
      POD_MOUNTS: JSON.stringify(mounts),
      ...host.extraEnv(pod, address),
      ...Object.fromEntries(own),
    },
  };
}

/** Stdout and stderr of every run of a pod's process. The file outlives the pod. */
function logFile(run: RunFolder, pod: Pod): string {
  const { namespace = 'default', name, uid } = pod.metadata;
  return `${run.folder('logs', namespace)}/${name}-${uid}.log`;
}

/** `command` replaces the image's entry point. The files in the executable's folder stand for those of the image. */
function commandOf(container: Pick<Container, 'command' | 'args'>, executable: string): readonly string[] {
  const [first, ...rest] = container.command ?? [];
  if (first === undefined) return [executable, ...(container.args ?? [])];
  const inImage = join(dirname(executable), basename(first));
  return [existsSync(inImage) ? inImage : first, ...rest, ...(container.args ?? [])];
}

async function lookup(
  kube: KubeClient,
  kind: 'Secret' | 'ConfigMap',
  pod: Pod,
  container: Container,
): Promise<(ref: KeyRef) => string | undefined> {
  const field = kind === 'Secret' ? 'secretKeyRef' : 'configMapKeyRef';
  const names = new Set((container.env ?? []).flatMap(({ valueFrom }) => valueFrom?.[field]?.name ?? []));
  const found = new Map<string, Readonly<Record<string, string>>>();
  for (const name of names) found.set(name, await dataOf(kube, kind, pod.metadata.namespace ?? 'default', name, true));
  return ({ name, key }) => found.get(name)?.[key];
}
