/** The ways in which charts and hand-written manifests start etcd, as container commands. */
import { readFileSync } from 'node:fs';
import { parseAllDocuments } from 'yaml';
import type { Manifest } from './kube-object.ts';
import type { Pod } from './node-agent/pod.ts';

export const ETCD_VOLUME = '/var/lib/etcd';

export interface EtcdStartup {
  /**
   * - `sample` (default): the script of config/samples/etcd.yaml. A pod with an empty volume adds its own member. The first
   *   `initialSize` pods create their own bootstrap file.
   * - `plainSample`: that script unchanged. The pods wait until they are bootstrapped.
   * - `readdsItself`: a script that also discards the data of a removed member and adds the member again.
   * - `fixedList`: no script. `--initial-cluster` lists the first `initialSize` pods.
   * - `listFromReplicas`: no script. `--initial-cluster` lists all replicas, so scaling changes the pod template.
   */
  readonly startup?: 'sample' | 'plainSample' | 'readdsItself' | 'fixedList' | 'listFromReplicas';
  /** With `sample`: false leaves out `member add`, so a new pod fails until its member has been added. */
  readonly addsItself?: boolean;
  /** With `readdsItself`: the number of attempts per volume that exit before they add the member. */
  readonly readdFailures?: number;
  /** Without a script: `--initial-cluster-state`. Default `new`. */
  readonly clusterState?: 'new' | 'existing';
}

/** The command up to etcd's common flags. `peers` is the value of `--initial-cluster`. */
export function etcdCommand(options: EtcdStartup, peers: string): readonly string[] {
  const { startup = 'sample', addsItself = true, readdFailures = 0, clusterState = 'new' } = options;
  if (startup === 'sample') return shell(BOOTSTRAP + (addsItself ? SAMPLE : SAMPLE_WITHOUT_ADD));
  if (startup === 'plainSample') return shell(SAMPLE);
  if (startup === 'readdsItself') return shell(readding(readdFailures));
  return ['etcd', `--initial-cluster=${peers}`, `--initial-cluster-state=${clusterState}`];
}

/** The variables that state what a script does, if it adds its member and is not exactly the sample's. */
export function scriptDeclaration({ startup = 'sample', addsItself = true }: EtcdStartup): readonly object[] {
  const name = 'RAFTCLUSTER_START_SCRIPT';
  if (startup === 'readdsItself') return [{ name, value: 'repairs' }];
  return startup === 'sample' && addsItself ? [{ name, value: 'joins' }] : [];
}

/**
 * Adds a member only for the pods after the first `INITIAL_SIZE`, which always bootstrap. The response is saved, because
 * etcd's first start can fail after it has created its data directory.
 */
export const FOUNDERS_BOOTSTRAP = `
if [ "$POD_INDEX" -ge "$INITIAL_SIZE" ]; then
  added=${ETCD_VOLUME}/added
  until [ -s "$added" ] || etcdctl member add "$POD_NAME" --peer-urls="$PEER_URL" > "$added"; do sleep 1; done
  export $(tr -d '"' < "$added" | grep ^ETCD_INITIAL_CLUSTER)
fi
exec etcd "$@"
`;

export function hasStartScript({ startup }: EtcdStartup): boolean {
  return startup !== 'fixedList' && startup !== 'listFromReplicas';
}

/** Removes the pod's own member. Retries, because etcd refuses while a peer has been connected for less than 5 s. */
export const PRE_STOP = `
until etcdctl member remove "$(etcdctl member list | grep ", $POD_NAME, " | cut -d, -f1)"; do sleep 0.2; done
`;

function shell(script: string): readonly string[] {
  return ['/bin/sh', '-ec', script, 'start'];
}

const BOOTSTRAP = `[ "$POD_INDEX" -ge "$INITIAL_SIZE" ] || : > ${ETCD_VOLUME}/bootstrap\n`;

const SAMPLE = startScript(readFileSync(new URL('../../config/samples/etcd.yaml', import.meta.url), 'utf8'));

function startScript(sample: string): string {
  const manifests = parseAllDocuments(sample).map((document) => document.toJS() as Manifest);
  const set = manifests.find(({ kind }) => kind === 'StatefulSet') as unknown as {
    readonly spec: { readonly template: Pick<Pod, 'spec'> };
  };
  const script = set.spec.template.spec.containers[0]?.command?.[2];
  if (script === undefined) throw new Error('config/samples/etcd.yaml has no start script');
  return script;
}

const SAMPLE_WITHOUT_ADD = SAMPLE.replace(
  /(elif \[ -n "\$members" \] && \[ -z "\$me" \]; then)[^]*?(\n *fi\n)/,
  '$1 exit 1$2',
);

/** If no peer responds, a pod that has data or is one of the initial pods starts etcd unchanged. */
function readding(failures: number): string {
  return `
data=${ETCD_VOLUME}/data
attempts=${ETCD_VOLUME}/attempts
if members=$(etcdctl --command-timeout=2s member list); then
  me=$(echo "$members" | grep -F "$PEER_URL" || true)
  if [ -z "$me" ]; then
    echo >> "$attempts"
    [ "$(wc -l < "$attempts")" -gt ${failures} ] || { echo "Could not reach a peer." >&2; exit 1; }
    rm -rf "$data"
    added=$(etcdctl member add "$POD_NAME" --peer-urls="$PEER_URL")
    export $(echo "$added" | tr -d '"' | grep ^ETCD_INITIAL_CLUSTER)
  elif echo "$me" | grep -q unstarted; then
    rm -rf "$data"
    members=$(echo "$members" | awk -F ', ' '{ split($4, host, "[/.]+"); print host[2] "=" $4 }' | paste -sd ,)
    export ETCD_INITIAL_CLUSTER="$members" ETCD_INITIAL_CLUSTER_STATE=existing
  fi
elif [ ! -d "$data/member/wal" ] && [ "$POD_INDEX" -ge "$INITIAL_SIZE" ]; then
  exit 1
fi
exec etcd "$@"
`;
}
