import { randomBytes } from 'node:crypto';
import { existsSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';

import { buildEtcd } from '../../testbed/build/etcd.ts';
import { EtcdNode } from '../../testbed/etcd-node.ts';
import type { KubeObject } from '../../testbed/kube-object.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import type { EditSet } from '../harness/stores/edit-set.ts';
import { etcdVersion } from '../harness/run/etcd-version.ts';
import { Provisioner } from '../harness/setup/provisioner.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import type { Store } from '../harness/stores/store.ts';
import { bitnamiContainer, imageOf, scripts } from './chart.ts';
import type { Release } from './chart.ts';

/** For `Suite.start`. */
export const bitnamiImages = Object.fromEntries(
  scripts.map((script) => [imageOf(script), join(import.meta.dirname, 'image', `${script}.sh`)]),
);

const waitOptions = { timeout: 120_000, interval: 250 };

export interface Installation extends Release {
  /** The chart's `command`. */
  readonly command?: readonly string[];
}

/** Three pods of the chart in StatefulSet `arc`, and the ways in which users report that they break. */
export class BitnamiRelease {
  readonly store: Store;
  readonly #scene: Scene;
  readonly #installation: Installation;

  private constructor(scene: Scene, store: Store, installation: Installation) {
    this.store = store;
    this.#scene = scene;
    this.#installation = installation;
  }

  static async install(scene: Scene, installation: Installation): Promise<BitnamiRelease> {
    const provisioner = new Provisioner(scene.suite.bed.kube, scene.namespace);
    scene.onCleanup(() => void provisioner.end().catch(() => undefined));
    const edit = await asChart(scene, { ...installation, isUpgraded: false });
    const release = new BitnamiRelease(scene, await scene.store(3, { edit }), installation);
    if (installation.isUpgraded === true) await release.#finishUpgrade();
    if (installation.chart < 11 && installation.isMilvus !== true) await release.#idsStored();
    return release;
  }

  /** As `helm upgrade --reuse-values --set`, which applies the whole StatefulSet as the manager that installed it. */
  async upgrade(values: Readonly<Record<string, string>>): Promise<void> {
    await this.store.create(3, await asChart(this.#scene, { ...this.#installation, isUpgraded: true, values }));
  }

  /** The pod is deleted. Its removal stops the server, and with it the hook, before that has written its receipt. */
  async loseReceipt(pod: string): Promise<void> {
    await this.#whileHeld([pod], async () => {
      await this.#recreate(pod);
      await this.store.everyNodeLists(ids(3).filter((each) => each !== pod));
      await this.#write(pod, 'member_removal.log', '');
    });
  }

  /** The hooks remove all members but the last one to stop. */
  async scaleToZeroAndBack(): Promise<void> {
    for (const replicas of [2, 1, 0]) {
      // A leader that removes itself from two voters can stop before the other learns of the commit, which loses quorum.
      await this.store.leadBy('arc-0');
      await this.store.scaleTo(replicas);
      await waitUntil(`${replicas} pods`, waitOptions, async () => !(await this.#find('Pod', `arc-${replicas}`)));
      if (replicas > 0) await this.store.everyNodeLists(ids(replicas));
    }
    for (const pod of ['arc-1', 'arc-2']) await this.#write(pod, 'member_removal.log', '');
    await this.store.scaleTo(3);
  }

  /** The server is down when its PVC and pod are deleted, so no hook removes its member. */
  async deletePvc(pod: string): Promise<void> {
    await this.#whileDown(pod, async () => {
      await this.#scene.suite.kubectl(['delete', `pvc/data-${pod}`, '-n', this.#scene.namespace, '--wait=false']);
      await this.#recreate(pod);
    });
  }

  async corrupt(pod: string): Promise<void> {
    await this.#whileDown(pod, async () => this.#write(pod, 'data/member/snap/db', randomBytes(65_536)));
  }

  /** A user follows etcd's manual, and replaces the member with one that the script does not know. */
  async addMemberByHand(pod: string): Promise<void> {
    await this.#whileDown(pod, async () => {
      const peer = new EtcdNode(this.store.running[0]?.address ?? '');
      const old = (await peer.members()).find(({ name }) => name === pod);
      const peerURLs = [`http://${pod}.arc.${this.#scene.namespace}.svc.cluster.local:2380`];
      const changes = { remove: { ID: BigInt(`0x${old?.id}`).toString() }, add: { peerURLs } };
      // etcd refuses both until its peers have been connected for 5 s.
      for (const [verb, body] of Object.entries(changes))
        await waitUntil(`member ${verb}`, waitOptions, async () => peer.call(`/v3/cluster/member/${verb}`, body));
    });
  }

  /** Brings every pod to the template of an upgrade, without the removals that its hooks would make on the way. */
  async #finishUpgrade(): Promise<void> {
    await this.#whileHeld(ids(3), async () => {
      await Promise.all(ids(3).map(async (pod) => this.#scene.suite.bed.agent.killAndStayDown(this.store.pod(pod))));
      await this.upgrade({ 'updateStrategy.type': 'OnDelete' });
      await waitUntil('the new revision', waitOptions, async () => {
        const { metadata, status } = await this.store.object();
        return status?.observedGeneration === metadata.generation;
      });
      await Promise.all(ids(3).map(async (pod) => this.#recreate(pod)));
      await this.upgrade({});
    });
    await this.store.allReady(3);
    await this.store.leader();
  }

  async #idsStored(): Promise<void> {
    const files = await Promise.all(ids(3).map(async (pod) => join(await this.#volumeOf(pod), 'data/member_id')));
    await waitUntil('every member_id file', waitOptions, () => files.every((file) => existsSync(file)));
  }

  async #whileDown(pod: string, change: () => Promise<void>): Promise<void> {
    await this.#whileHeld([pod], async () => {
      await this.#scene.suite.bed.agent.killAndStayDown(this.store.pod(pod));
      await change();
    });
  }

  async #whileHeld(pods: readonly string[], change: () => Promise<void>): Promise<void> {
    const { agent } = this.#scene.suite.bed;
    for (const pod of pods) agent.hold(this.store.pod(pod));
    await change();
    for (const pod of pods) agent.release(this.store.pod(pod));
  }

  async #recreate(pod: string): Promise<void> {
    const uidOf = async () => (await this.#find('Pod', pod))?.metadata.uid;
    const old = await uidOf();
    await this.#scene.suite.bed.kube.delete({
      apiVersion: 'v1',
      kind: 'Pod',
      namespace: this.#scene.namespace,
      name: pod,
    });
    await waitUntil(`a new pod ${pod}`, waitOptions, async () => ![undefined, old].includes(await uidOf()));
  }

  async #write(pod: string, file: string, content: string | Uint8Array): Promise<void> {
    writeFileSync(join(await this.#volumeOf(pod), file), content);
  }

  async #volumeOf(pod: string): Promise<string> {
    const { suite, namespace } = this.#scene;
    const pvc = await this.#find('PersistentVolumeClaim', `data-${pod}`);
    return suite.bed.run.folder('claims', namespace, `data-${pod}-${pvc?.metadata.uid}`);
  }

  async #find(kind: string, name: string): Promise<KubeObject | undefined> {
    return this.#scene.suite.bed.kube.find({ apiVersion: 'v1', kind, namespace: this.#scene.namespace, name });
  }
}

/** Turns the test bed's etcd StatefulSet into that of the chart. */
async function asChart({ namespace }: Scene, installation: Installation): Promise<EditSet> {
  const { env, ...container } = bitnamiContainer(installation, 'arc', namespace);
  const path = [dirname(await buildEtcd(etcdVersion, console.error)), '/usr/bin', '/bin'].join(delimiter);
  return (server, spec) => {
    Object.assign(server, container, {
      command: installation.command,
      env: [...env, { name: 'PATH', value: path }],
      readinessProbe: { httpGet: { path: '/health', port: 'client' }, periodSeconds: 1 },
    });
    Object.assign(spec.template.spec, {
      terminationGracePeriodSeconds: 30,
      volumes: [{ name: 'empty-dir', emptyDir: {} }],
    });
    spec.updateStrategy = { type: installation.values?.['updateStrategy.type'] ?? 'RollingUpdate' };
  };
}
