import { cpSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

import { paste } from '../../../documents/paste.ts';
import type { Pasted } from '../../../documents/paste.ts';
import { buildEtcd } from '../../../testbed/build/etcd.ts';
import { withSecondScene, withVariables } from './elsewhere.ts';
import { etcdVersion } from '../run/etcd-version.ts';
import { repeated } from '../traffic/repeated.ts';
import type { Scene } from '../scene.ts';
import type { StoreOptions } from '../stores/store.ts';
import { Suite } from '../suite.ts';

type Side = 'old' | 'new';

const sides: readonly Side[] = ['old', 'new'];

/** Two control planes with the same namespace. Their etcd pods resolve each other as `POD.SIDE.example.com`. */
export class TwoClusters {
  readonly old: Scene;
  readonly new: Scene;
  readonly #hosts: string;

  private constructor(old: Scene, added: Scene) {
    this.old = old;
    this.new = added;
    this.#hosts = added.suite.bed.run.file('shared-hosts', '');
    repeated(added, async () => this.#publishNames());
  }

  /** Starts the second control plane, and stops it when `use` ends. */
  static async beside(old: Scene, use: (clusters: TwoClusters) => Promise<void>): Promise<void> {
    const suite = await Suite.start();
    try {
      await withSecondScene(suite, old.namespace, (added) => use(new TwoClusters(old, added)));
    } finally {
      await suite.stop();
    }
  }

  /** The options for the StatefulSet `etcd` on one side. */
  etcdIn(side: Side, etcd: StoreOptions['etcd'] = {}): StoreOptions {
    const edit = withVariables({ name: 'POD_HOSTS', value: this.#hosts });
    return { name: 'etcd', edit, etcd: { zone: zoneOf(side), ...etcd } };
  }

  /** Does what a storage tool would: replaces the other side's PVC of this name with a copy. */
  async copyVolume(name: string, from: Side, to: Side): Promise<void> {
    const { namespace, suite } = this[to];
    const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    await suite.bed.kube.apply([
      { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name, namespace }, spec },
    ]);
    const [source, target] = [await this.#volume(name, from), await this.#volume(name, to)];
    rmSync(target, { recursive: true });
    cpSync(source, target, { recursive: true });
  }

  /** Pastes text into a shell that has etcdctl, and kubectl with the contexts `old` (current) and `new`. */
  async paste(text: string): Promise<Pasted> {
    const { controlPlane, run } = this.new.suite.bed;
    const tools = [controlPlane.kubectl, await buildEtcd(etcdVersion, () => undefined)];
    const env = {
      PATH: [...tools.map((tool) => dirname(tool)), process.env['PATH']].join(':'),
      HOME: run.folder('home'),
      KUBECONFIG: run.file('both.kubeconfig', JSON.stringify(this.#kubeconfig())),
      POD_HOSTS: this.#hosts,
    };
    return paste(text, { cwd: env.HOME, env });
  }

  #kubeconfig(): object {
    const each = sides.map((name) => ({ name, ...this[name].suite.bed.controlPlane.access }));
    return {
      apiVersion: 'v1',
      kind: 'Config',
      clusters: each.map(({ name, server, ca }) => ({
        name,
        cluster: { server, 'certificate-authority-data': Buffer.from(ca).toString('base64') },
      })),
      users: each.map(({ name, token }) => ({ name, user: { token } })),
      contexts: sides.map((name) => ({
        name,
        context: { cluster: name, user: name, namespace: this[name].namespace },
      })),
      'current-context': 'old',
    };
  }

  async #volume(name: string, side: Side): Promise<string> {
    const { namespace, suite } = this[side];
    const { metadata } = await suite.bed.kube.get({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace, name });
    return suite.bed.run.folder('claims', namespace, `${name}-${metadata.uid}`);
  }

  /** Readers see the old file or the new one. */
  #publishNames(): void {
    const lines = sides.flatMap((side) => {
      const prefix = `${this[side].namespace}/`;
      return this[side].suite.bed.agent.pods
        .filter(({ key, pid }) => pid !== undefined && key.startsWith(prefix))
        .map(({ key, address }) => `${address}\t${key.slice(prefix.length)}.${zoneOf(side)}\n`);
    });
    writeFileSync(`${this.#hosts}.new`, lines.join(''));
    renameSync(`${this.#hosts}.new`, this.#hosts);
  }
}

function zoneOf(side: Side): string {
  return `${side}.example.com`;
}
