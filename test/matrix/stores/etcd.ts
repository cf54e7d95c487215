import { randomBytes } from 'node:crypto';

import { EtcdNode } from '../../testbed/etcd-node.ts';
import type { Manifest } from '../../testbed/kube-object.ts';
import type { RunningPod } from '../../testbed/node-agent/agent.ts';
import { withContainer, withVariables } from '../../twins/stateful-set.ts';
import { EtcdStore } from '../../twins/stores/etcd.ts';
import type { Site } from '../../twins/stores/store.ts';
import { Certificates } from './certificates.ts';
import type { MatrixStore, StoreOptions } from './store.ts';

const PASSWORD_SECRET = 'etcd-password';
const PASSWORD = 'old-password';
/** Bytes. */
const SMALL_QUOTA = 2 ** 21;
const LARGE_VALUE = 2 ** 18;

/** With TLS, it is mutual, for clients and peers. */
export class Etcd extends EtcdStore implements MatrixStore {
  readonly voters = ['etcd-0', 'etcd-1', 'etcd-2'] as const;
  readonly database = 'data/member/snap/db';
  /** It reads its certificate for each handshake, and its CA only at startup. */
  readonly reloads = false;
  readonly certificates: Certificates;
  declare spec: object;
  readonly #site: Site;
  readonly #options: StoreOptions;
  #hasPassword = false;

  constructor(site: Site, options: StoreOptions) {
    const { tls = false, password = false } = options;
    // The sample's start script connects to the Service, whose name the certificate lacks.
    const startup = tls ? 'fixedList' : 'sample';
    super(site, { name: 'etcd', tls, startup, leader: 0, clientKeepsOldCa: false, operatorKeepsOldCa: false });
    this.#site = site;
    this.#options = options;
    this.certificates = new Certificates(this.secret, `*.etcd.${site.namespace}.svc.cluster.local`);
    if (password) this.spec = { ...this.spec, admin: { passwordSecretRef: { name: PASSWORD_SECRET } } };
  }

  override manifests(): readonly Manifest[] {
    const { namespace } = this.#site;
    const { tls, password, isSmall } = this.#options;
    const variables = [
      ...(isSmall ? [{ name: 'ETCD_QUOTA_BACKEND_BYTES', value: String(SMALL_QUOTA) }] : []),
      ...(password ? [{ name: 'ETCD_BCRYPT_COST', value: '4' }] : []),
    ];
    const own = super
      .manifests()
      .map((each) => withContainer(each, (container) => withVariables(container, variables)));
    if (tls) return this.certificates.addTo(own, namespace);
    const stringData = { password: `${this.#site.desired().credentials}-password` };
    const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: PASSWORD_SECRET, namespace }, stringData };
    return [...(password ? [secret] : []), ...own.filter(({ kind }) => kind !== 'Secret')];
  }

  override async prepare(): Promise<void> {
    await super.prepare();
    const [pod] = this.#site.running();
    if (!pod || !this.#options.password) return;
    await this.nodeOf(pod).requirePassword(PASSWORD);
    this.#hasPassword = true;
  }

  nodeOf({ address }: RunningPod): EtcdNode {
    const tls = this.#options.tls && { tls: this.certificates.current };
    return new EtcdNode(address, { ...tls, ...(this.#hasPassword && { password: PASSWORD }) });
  }

  async remove(leader: RunningPod, member: string): Promise<void> {
    const { id } = (await this.nodeOf(leader).members()).find(({ name }) => name === member) ?? {};
    if (id !== undefined) await this.post(leader, 'cluster/member/remove', { ID: BigInt(`0x${id}`).toString() });
  }

  /** Adds a large revision of one key. */
  async grow(pod: RunningPod): Promise<void> {
    await this.post(pod, 'kv/put', { key: btoa('large'), value: randomBytes(LARGE_VALUE).toString('base64') });
  }

  /** As `etcdctl compact`, `defrag --cluster` and `alarm disarm` do. */
  async reclaimSpace(leader: RunningPod): Promise<void> {
    const { header } = (await this.post(leader, 'maintenance/status')) as { header: { revision: string } };
    await this.post(leader, 'kv/compaction', { revision: header.revision, physical: true });
    for (const pod of this.#site.running()) await this.post(pod, 'maintenance/defragment');
    await this.nodeOf(leader).disarm();
  }

  protected override post(pod: RunningPod, path: string, content: object = {}): Promise<unknown> {
    return this.nodeOf(pod).call(`/v3/${path}`, { ...content });
  }
}
