import type { ArcAccess, ArcNode } from '../../testbed/arc-node.ts';
import type { Manifest } from '../../testbed/kube-object.ts';
import type { RunningPod } from '../../testbed/node-agent/agent.ts';
import { withContainer, withVariables } from '../../twins/stateful-set.ts';
import { ArcStore } from '../../twins/stores/arc.ts';
import type { Site, Store } from '../../twins/stores/store.ts';
import { Certificates } from './certificates.ts';
import type { MatrixStore, StoreOptions } from './store.ts';

const TLS = '/etc/arc/tls';
const TLS_VARIABLES = [
  { name: 'ARCD_TLS_CERT', value: `${TLS}/tls.crt` },
  { name: 'ARCD_TLS_KEY', value: `${TLS}/tls.key` },
];

/** Arc from 26.09.2, in which only the writers vote. Their files are in object storage, so they outlive a volume. */
export class Arc extends ArcStore implements MatrixStore {
  readonly voters = ['arc-writer-0', 'arc-writer-1', 'arc-writer-2'] as const;
  readonly database = 'raft/raft.db';
  readonly reloads = false;
  readonly certificates = new Certificates('arc-tls', 'arc.test');
  declare spec: object;
  declare probes: Store['probes'];
  readonly #site: Site;
  readonly #hasTls: boolean;

  constructor(site: Site, { tls = false }: StoreOptions) {
    super({ ...site, hasVolumeOf: () => true }, { name: 'arc', writers: 3, generation: 'B', compactor: false });
    this.#site = site;
    this.#hasTls = tls;
    if (!tls) return;
    const tokenSecretRef = { name: this.secret, key: 'bootstrap-token' };
    const probe = { ...this.probes.process, scheme: 'HTTPS' } as const;
    this.spec = { ...this.spec, admin: { tokenSecretRef, scheme: 'HTTPS', ...this.certificates.admin } };
    this.probes = { process: probe, cluster: probe };
  }

  override manifests(): readonly Manifest[] {
    if (!this.#hasTls) return super.manifests();
    const own = super
      .manifests()
      .map((each) => withContainer(each, (container) => withVariables(container, TLS_VARIABLES)))
      .map((each) => this.certificates.mountIn(each, TLS));
    return this.certificates.addTo(own, this.#site.namespace);
  }

  override nodeOf(pod: RunningPod, access: ArcAccess = {}): ArcNode {
    return super.nodeOf(pod, { ...access, ...(this.#hasTls && { scheme: 'https', ca: this.certificates.current.ca }) });
  }

  async remove(leader: RunningPod, member: string): Promise<void> {
    const token = `${this.#site.desired().credentials}-token`;
    const { status } = await this.nodeOf(leader, { token }).remove(member);
    if (status !== 200) throw new Error(`the removal of ${member} returned ${status}`);
  }
}
