import { Agent } from 'undici';

import { certificate } from '../../ports/self-signed.ts';
import { ETCD_PORTS, etcdCluster } from '../../testbed/etcd-cluster.ts';
import type { Manifest } from '../../testbed/kube-object.ts';
import type { RunningPod } from '../../testbed/node-agent/agent.ts';
import { requestJson } from '../../testbed/request-json.ts';
import type { EtcdOptions } from '../history.ts';
import { withContainer } from '../stateful-set.ts';
import type { Site, Store } from './store.ts';

const OPERATOR_SECRET = 'operator-tls';
const PEER_TLS = [
  '--peer-client-cert-auth',
  '--peer-cert-file=/etc/etcd/tls/tls.crt',
  '--peer-key-file=/etc/etcd/tls/tls.key',
  '--peer-trusted-ca-file=/etc/etcd/tls/ca.crt',
  // On loopback, a connection does not come from its pod's address.
  '--peer-skip-client-san-verification',
];

interface Status {
  readonly header: { readonly member_id: string };
  readonly leader: string;
}

/** Real etcd, written to through its JSON gateway. */
export class EtcdStore implements Store {
  readonly secret = 'etcd-tls';
  readonly setting = { name: 'ETCD_SNAPSHOT_COUNT', value: '10000' };
  readonly probes = { process: { path: '/livez', port: 'metrics' }, cluster: { path: '/health', port: 'metrics' } };
  readonly collections = ['keys'];
  readonly spec: object;
  readonly #site: Site;
  readonly #options: EtcdOptions;
  readonly #credentials;
  #firstLeader = '';

  constructor(site: Site, options: EtcdOptions) {
    this.#site = site;
    this.#options = options;
    const domain = `etcd.${site.namespace}.svc.cluster.local`;
    const [oldCa, newCa] = [certificate({ commonName: 'old' }), certificate({ commonName: 'new' })];
    const issue = (issuer: typeof oldCa) => {
      const { cert, key } = certificate({ name: `*.${domain}`, commonName: '', issuer });
      const connect = { ca: [oldCa.cert, newCa.cert], cert, key, servername: `any.${domain}` };
      const files = { 'ca.crt': issuer.cert, 'tls.crt': cert, 'tls.key': key };
      return { files, agent: new Agent({ allowH2: false, connect }) };
    };
    this.#credentials = { old: issue(oldCa), new: issue(newCa) };
    const ref = { name: options.operatorKeepsOldCa ? OPERATOR_SECRET : this.secret };
    const admin = { scheme: 'HTTPS', caSecretRef: ref, clientCertificateSecretRef: ref, serverName: `{pod}.${domain}` };
    this.spec = { store: { type: 'Etcd' }, ...(options.tls && { admin }) };
  }

  manifests(): readonly Manifest[] {
    const { namespace, setup } = this.#site;
    const { replicas, template, credentials } = this.#site.desired();
    const { tls, startup } = this.#options;
    const cluster = etcdCluster({
      namespace,
      name: 'etcd',
      replicas,
      initialSize: setup.replicas,
      startup,
      ...(tls && { tlsSecret: this.secret, peerTls: true }),
      // Fewer heartbeats save CPU, and a busy machine causes fewer elections.
      flags: ['--heartbeat-interval=300', '--election-timeout=1500'].concat(
        template === 'starved' ? '--quota-backend-bytes=1024' : [],
      ),
    });
    const edit = (word: string) => {
      if (word === '--peer-auto-tls') return PEER_TLS;
      if (template === 'renaming' && word.startsWith('--name=')) return '--name=new-$(POD_NAME)';
      return template === 'otherDirectory' && word.startsWith('--data-dir=') ? `${word}-new` : word;
    };
    const secret = (name: string, stringData: object) => ({
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name, namespace },
      stringData,
    });
    return [
      secret(this.secret, this.#credentials[credentials].files),
      secret(OPERATOR_SECRET, this.#credentials.old.files),
      ...cluster.map((manifest) =>
        withContainer(manifest, (container) => ({ ...container, command: (container.command ?? []).flatMap(edit) })),
      ),
    ];
  }

  /** Gives both twins the same leader. */
  async prepare(): Promise<void> {
    const members = await Promise.all(
      this.#site.running().map(async (pod) => ({ pod, ...((await this.post(pod, 'maintenance/status')) as Status) })),
    );
    const leader = members.find((member) => member.leader === member.header.member_id);
    const drawn = members.find(({ pod }) => pod.key.endsWith(`-${this.#options.leader}`));
    if (!leader || !drawn) throw new Error('etcd has no leader yet');
    this.#firstLeader = drawn.header.member_id;
    await this.post(leader.pod, 'maintenance/transfer-leadership', { targetID: this.#firstLeader });
  }

  async write(pod: RunningPod, collection: string, id: string): Promise<void> {
    await this.post(pod, 'kv/put', { key: btoa(`${collection}/${id}`), value: btoa(id) });
  }

  async read(pod: RunningPod, collection: string): Promise<readonly string[]> {
    const range = { key: btoa(`${collection}/`), range_end: btoa(`${collection}0`) };
    const { kvs = [] } = (await this.post(pod, 'kv/range', range)) as { kvs?: readonly { value: string }[] };
    return kvs.map(({ value }) => atob(value));
  }

  async setQuotaAlarm(pod: RunningPod, isRaised: boolean): Promise<void> {
    const action = isRaised ? 'ACTIVATE' : 'DEACTIVATE';
    await this.post(pod, 'maintenance/alarm', { action, memberID: this.#firstLeader, alarm: 'NOSPACE' });
  }

  async close(): Promise<void> {
    await Promise.all(Object.values(this.#credentials).map(({ agent }) => agent.destroy()));
  }

  protected async post({ address }: RunningPod, path: string, content: object = {}): Promise<unknown> {
    const { tls, clientKeepsOldCa } = this.#options;
    const { credentials } = this.#site.desired();
    const origin = `${tls ? 'https' : 'http'}://${address}:${ETCD_PORTS.client}`;
    const usable = new Set([credentials, clientKeepsOldCa ? 'old' : credentials] as const);
    const agents = [...usable].map((each) => this.#credentials[each].agent);
    return Promise.any(agents.map((agent) => requestJson(origin, 'POST', `/v3/${path}`, { content, agent })));
  }
}
