import type { ReportData } from '../../../src/cli/report/data.ts';
import { isReady } from '../../twins/cluster-view.ts';
import type { Cluster } from '../../twins/cluster.ts';
import { recordEnd } from '../../twins/record.ts';
import { screenOf, statefulSetArguments } from '../observe.ts';
import { follow } from '../repair.ts';
import { Subject } from '../subject.ts';
import { actionsOf } from './first-advice.ts';
import type { Incident, Stage } from './incident.ts';

/** Seconds: for the operator to see a new store, until the user reads the status, and for a repair to take effect. */
const LEAD = 20;
const UNNOTICED = 60;
const PATIENCE = 60;

export interface Outcome {
  /** What the user did on the first advice. */
  readonly actions: readonly string[];
  readonly isHelped: boolean;
  /** The acknowledged writes that the advice lost. */
  readonly lost: readonly string[];
}

type Save = (file: string, text: string) => void;

/** One incident, from the installation to a working client. */
export class Replay {
  readonly #incident: Incident;
  readonly #subject: Subject;
  readonly #save: Save;
  #stage: Stage = 'installed';
  #isFormed = false;

  constructor(cluster: Cluster, seed: number, incident: Incident, save: Save) {
    const { edit = (manifest) => manifest } = incident;
    this.#incident = incident;
    this.#subject = new Subject(cluster, seed, { ...incident, edit: (manifest) => edit(manifest, this.#stage) });
    this.#save = save;
  }

  /** Throws if the incident does not happen, or if the fix of its thread does not end it. */
  async run(): Promise<Outcome> {
    const { cluster, timeline, twin } = this.#subject;
    try {
      await this.#break();
      await this.#subject.wait(UNNOTICED, () => false);
      const report = await this.#subject.during(this.#read());
      if (await this.#worksWithin(0)) throw new Error('the client works, so this is not the incident');
      const outcome = await this.#followAdvice(report);
      if (!outcome.isHelped) await this.#fixWithoutOperator();
      return outcome;
    } finally {
      await recordEnd(cluster, twin, timeline);
      this.#save('timeline.txt', timeline.toString());
      await twin.remove();
    }
  }

  async #break(): Promise<void> {
    const subject = this.#subject;
    const { fail } = this.#incident;
    if (!fail) return subject.twin.install();
    await subject.twin.form();
    this.#isFormed = true;
    await subject.require('a working client', () => subject.timeline.now >= 5 && subject.twin.isHealthy);
    await subject.wait(LEAD, () => subject.isHealthy);
    subject.timeline.note('TEST', this.#incident.name);
    await this.#commit('broken');
    await fail(subject);
  }

  async #read(): Promise<ReportData> {
    const subject = this.#subject;
    const json = await screenOf(subject, `status ${subject.name} -o json`);
    this.#save('status.json', json.text);
    const screens: string[] = [];
    for (const target of [subject.name, statefulSetArguments(subject)]) {
      const { text, code } = await screenOf(subject, `status ${target}`);
      screens.push(`$ kubectl raft status ${target} (exit ${code})\n${text}`);
    }
    this.#save('screens.txt', screens.join('\n'));
    const objects = ['get', 'raft,sts,pods,pvc', '-n', subject.twin.namespace, '-o', 'json'];
    this.#save('objects.json', (await subject.cluster.bed.kubectl(objects)).stdout);
    const { bed, view } = subject.cluster;
    for (const { metadata, status } of view.pods(subject.twin.namespace)) {
      const { namespace = '', name, uid = '' } = metadata;
      if (status?.containerStatuses?.[0]?.restartCount) this.#save(`${name}.log`, bed.podLog(namespace, name, uid));
    }
    return JSON.parse(json.text) as ReportData;
  }

  async #followAdvice(report: ReportData): Promise<Outcome> {
    const { client } = this.#subject.twin;
    const { lost: before } = await client.finish();
    const actions: string[] = [];
    let works = false;
    for (const action of actionsOf(report, this.#incident)) {
      actions.push(action === 'fix' ? 'the fix that it names' : action.line);
      if (action === 'fix') await this.#fix();
      else if (!(await follow(this.#subject, action))) continue;
      works = await this.#worksWithin(PATIENCE);
      if (works) break;
    }
    const lost = (await client.finish()).lost.filter((write) => !before.includes(write));
    return { actions, isHelped: works && lost.length === 0, lost };
  }

  /** Shows that the replay has the cause of its thread. */
  async #fixWithoutOperator(): Promise<void> {
    const { name, twin } = this.#subject;
    await this.#subject.run(`kubectl delete raft ${name} -n ${twin.namespace}`);
    await this.#fix();
    if (!(await this.#worksWithin(2 * PATIENCE))) throw new Error('the fix of the thread does not work');
  }

  /** A StatefulSet may never replace a pod that is not Ready, so the user deletes those after a change of the template. */
  async #fix(): Promise<void> {
    const subject = this.#subject;
    const { view } = subject.cluster;
    const { namespace } = subject.twin;
    subject.timeline.note('user', 'applies the fix of the thread');
    await this.#commit('fixed');
    await subject.wait(3, () => false);
    await this.#incident.fix?.(subject);
    const revision = view.sets(namespace)[0]?.status?.updateRevision;
    const stuck = view
      .pods(namespace)
      .filter((pod) => !isReady(pod) && pod.metadata.deletionTimestamp === undefined)
      .filter(({ metadata }) => metadata.labels?.['controller-revision-hash'] !== revision);
    await subject.lose(stuck.map(({ metadata }) => metadata.name));
  }

  async #commit(stage: Stage): Promise<void> {
    this.#stage = stage;
    await this.#subject.during(this.#subject.twin.recommit());
  }

  #worksWithin(seconds: number): Promise<boolean> {
    const { isOver = () => true } = this.#incident;
    const { site, store } = this.#subject.twin;
    const [collection = ''] = store.collections;
    return this.#subject.wait(seconds, async () => {
      if (!this.#subject.twin.isReady) return false;
      if (!this.#isFormed) await store.prepare();
      this.#isFormed = true;
      await Promise.all(site.running().map((pod) => store.write(pod, collection, `check-${pod.uid}`)));
      return isOver(this.#subject);
    });
  }
}
