import { arcChart } from '../../testbed/arc-chart.ts';
import { ARC_PORTS, tokenSecret } from '../../testbed/arc-cluster.ts';
import { type ArcAccess, ArcNode } from '../../testbed/arc-node.ts';
import type { Manifest } from '../../testbed/kube-object.ts';
import type { RunningPod } from '../../testbed/node-agent/agent.ts';
import { requestJson } from '../../testbed/request-json.ts';
import type { ArcOptions } from '../history.ts';
import { withContainer, withVariables } from '../stateful-set.ts';
import type { Site, Store } from './store.ts';

const READ_TOKEN = 'client-token';
const READY = { path: '/ready', port: 'http' };

/**
 * `arcd` in the shape of Arc's chart, with local storage. A write needs a writer that knows the leader. It is a record in the
 * Raft log, and a file on the volume of that writer.
 */
export class ArcStore implements Store {
  readonly secret = 'arc-bootstrap-token';
  readonly setting = { name: 'ARCD_HEARTBEAT_INTERVAL', value: '5s' };
  readonly probes: Store['probes'] = { process: READY, cluster: READY };
  readonly collections = ['records'];
  readonly spec: object = {
    store: { type: 'Arc' },
    admin: { tokenSecretRef: { name: this.secret, key: 'bootstrap-token' } },
  };
  readonly #site: Site;
  readonly #options: ArcOptions;
  readonly #files: { readonly id: string; readonly writer: RunningPod }[] = [];

  constructor(site: Site, options: ArcOptions) {
    this.#site = site;
    this.#options = options;
  }

  manifests(): readonly Manifest[] {
    const { namespace } = this.#site;
    const { replicas, template, credentials } = this.#site.desired();
    const variables = [{ name: 'ARCD_READ_TOKEN', value: READ_TOKEN }];
    if (template === 'renaming') variables.push({ name: 'ARC_CLUSTER_NODE_ID', value: 'new-$(POD_NAME)' });
    if (template === 'otherDirectory') variables.push({ name: 'ARC_CLUSTER_RAFT_DATA_DIR', value: '/app/data/new' });
    const release = { ...this.#options, namespace, readers: replicas, tokenSecret: this.secret };
    const chart = arcChart({ ...release, storage: 'local' });
    return [
      tokenSecret(namespace, this.secret, `${credentials}-token`),
      ...chart.map((manifest) => withContainer(manifest, (container) => withVariables(container, variables))),
    ];
  }

  async prepare(): Promise<void> {
    const joining = this.#site.running().filter(({ key }) => !key.includes('compactor'));
    await Promise.all(joining.map((pod) => this.#leaderOf(pod)));
  }

  async write(pod: RunningPod, _collection: string, id: string): Promise<void> {
    if (!pod.key.includes('writer')) throw new Error(`${pod.key} is not a writer`);
    await requestJson(await this.#leaderOf(pod), 'PUT', `/records/${id}`);
    this.#files.push({ id, writer: pod });
  }

  async read(pod: RunningPod): Promise<readonly string[]> {
    const records = (await requestJson(await this.#leaderOf(pod), 'GET', '/records')) as readonly string[];
    const files = new Set(this.#files.filter(({ writer }) => this.#site.hasVolumeOf(writer)).map(({ id }) => id));
    return records.filter((id) => files.has(id));
  }

  nodeOf({ address }: RunningPod, access: ArcAccess = {}): ArcNode {
    return new ArcNode(address, { token: READ_TOKEN, ...access });
  }

  /** The origin of the leader's control port. */
  async #leaderOf(pod: RunningPod): Promise<string> {
    const id = await this.nodeOf(pod).leader();
    const leader = this.#site.running().find(({ key }) => key.endsWith(`/${id.replace(/^new-/, '')}`));
    if (!leader) throw new Error(`${pod.key} knows no running leader`);
    return `http://${leader.address}:${ARC_PORTS.control}`;
  }
}
