// BusyBox containers whose shell scripts behave as a store or a sidecar does, well or badly.

export const IMAGE = 'local.test/busybox:1';
/** Nothing listens there, and the pull never leaves the node's network namespace. */
const MISSING_IMAGE = '127.0.0.1:1/missing:1';
export const APPLETS = ['sh', 'sleep', 'httpd', 'mkdir', 'rm', 'wc', 'dd', 'kill', 'touch'];

/** What a container does. Fields other than `script` replace those of its spec. */
export interface Behavior {
  /** `$run` counts the container's starts from 1. `serve` starts its server, and `stay` waits for SIGTERM. */
  readonly script?: string;
  readonly [field: string]: unknown;
}

export interface Container {
  readonly name: string;
  readonly [field: string]: unknown;
}

/** A container that serves `/ready` and `/live` on `port`, unless `behavior` says otherwise. */
export function server(name: string, port: number, { script = 'serve; stay', ...fields }: Behavior = {}): Container {
  const functions = [
    `serve() { mkdir -p /tmp/www; touch /tmp/www/ready /tmp/www/live; httpd -f -p ${port} -h /tmp/www & server=$!; }`,
    "stay() { trap 'exit 0' TERM; sleep 3600 & wait $!; }",
  ];
  return task(name, { script: [...functions, script].join('\n'), ports: [{ containerPort: port }], ...fields });
}

/** A container that exits with 0 at once, unless `behavior` says otherwise. */
export function task(name: string, { script = 'exit 0', ...fields }: Behavior = {}): Container {
  const count = `echo >> /data/${name}; run=\`wc -l < /data/${name}\``;
  return {
    name,
    image: IMAGE,
    imagePullPolicy: 'Never',
    command: ['/bin/sh', '-c', `${count}\n${script}`],
    volumeMounts: [{ name: 'data', mountPath: '/data' }],
    ...fields,
  };
}

/** The long timeout keeps a busy machine from failing it. */
export function probe(port: number, path: '/ready' | '/live' | '/missing', failureThreshold = 3) {
  return { httpGet: { port, path }, periodSeconds: 2, timeoutSeconds: 4, failureThreshold };
}

export const crashes: Behavior = { script: 'sleep 3; exit 1' };
export const neverReady: Behavior = { script: 'serve; rm /tmp/www/ready; stay' };
export const missingImage: Behavior = { image: MISSING_IMAGE, imagePullPolicy: 'IfNotPresent' };

export const lowMemory = { resources: { limits: { memory: '32Mi' } } };
export const exhaustMemory = 'exec dd if=/dev/zero of=/dev/null bs=512M count=1';
export const runsOutOfMemory: Behavior = { script: `sleep 3; ${exhaustMemory}`, ...lowMemory };

/** Exits with 1 in its first `times` runs, and then runs `script`. */
export function failsAtFirst(times: number, script = 'serve; stay'): Behavior {
  return { script: `if [ $run -le ${times} ]; then sleep 1; exit 1; fi; ${script}` };
}
