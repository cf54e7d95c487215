import { execFile } from 'node:child_process';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { jsonField } from '../../src/kube/kube-object.ts';
import { buildEtcd } from '../testbed/build/etcd.ts';
import { ETCD_PORTS, etcdCluster } from '../testbed/etcd-cluster.ts';
import { EtcdNode } from '../testbed/etcd-node.ts';
import type { Manifest } from '../testbed/kube-object.ts';
import type { RunningPod } from '../testbed/node-agent/agent.ts';
import { waitUntil } from '../testbed/wait-until.ts';
import { removalRequests } from './removal-requests.ts';
import type { DemoBed } from './platform.ts';
import type { Screen } from './screen.ts';
import type { RemovalRequest, Store } from './store.ts';

/** Five real etcd servers. */
export class EtcdStore implements Store {
  readonly set = 'etcd';
  readonly idLength = 16;
  readonly smallest = 1;
  readonly manifest = 'raftcluster-etcd.yaml';
  readonly #bed: DemoBed;
  readonly #namespace: string;

  constructor(bed: DemoBed, namespace: string) {
    this.#bed = bed;
    this.#namespace = namespace;
  }

  manifests(replicas: number): readonly Manifest[] {
    return etcdCluster({ namespace: this.#namespace, name: this.set, replicas });
  }

  async voters(): Promise<ReadonlyMap<string, readonly string[]>> {
    const views = this.#running.map(async ({ key, address }) => [key, await new EtcdNode(address).voters()] as const);
    return new Map(await Promise.all(views));
  }

  removals(): readonly RemovalRequest[] {
    return removalRequests(this.#bed.requestLog(this.#namespace), ({ member }) => member);
  }

  async allowRegrowth(screen: Screen): Promise<void> {
    screen.text(
      'A removed etcd member cannot restart on its old data. So that you can scale up without deleting PVCs, the pods now get ' +
        'a start script that discards such data and adds the member again.',
    );
    const [before] = this.#running;
    const set = { namespace: this.#namespace, name: this.set, replicas: this.smallest };
    const [, statefulSet] = etcdCluster({ ...set, startup: 'readdsItself' });
    const template = jsonField(jsonField(statefulSet, 'spec'), 'template');
    await this.#bed.kube.patch({ apiVersion: 'apps/v1', kind: 'StatefulSet', ...set }, { spec: { template } });
    await waitUntil('the pod to restart', { timeout: 60_000 }, () =>
      this.#running.some(({ uid, ready }) => ready && uid !== before?.uid),
    );
  }

  /** Uses `etcdctl member list`, which etcd users know. */
  async show(screen: Screen): Promise<void> {
    const [queried] = this.#running;
    if (queried === undefined) throw new Error('no etcd pod is running');
    const etcdctl = join(dirname(await buildEtcd('3.7', () => undefined)), 'etcdctl');
    const endpoint = `--endpoints=${queried.address}:${ETCD_PORTS.client}`;
    const { stdout } = await promisify(execFile)(etcdctl, [endpoint, 'member', 'list']);
    screen.text('The members, as reported by etcd:');
    screen.gap();
    screen.command('etcdctl member list');
    screen.output(stdout.trimEnd());
  }

  get #running(): readonly RunningPod[] {
    return this.#bed.agent.pods
      .filter(({ pid, key }) => pid !== undefined && key.startsWith(`${this.#namespace}/`))
      .toSorted((a, b) => a.key.localeCompare(b.key));
  }
}
