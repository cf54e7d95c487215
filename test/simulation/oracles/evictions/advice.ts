import { deletionCommands } from '../../../../src/api/advice/commands/deletions.ts';
import { restoreFinding } from '../../../../src/api/advice/finding.ts';
import type { Step } from '../../../../src/api/advice/step.ts';
import type { PodObject } from '../../kubernetes/storage/objects-of.ts';
import { cluster, namespace, type World } from '../../world/world.ts';
import { lastCopyOn } from './copies.ts';

/** The operator may not know yet of a PVC that was deleted this recently. Milliseconds. */
const noticeTime = 60_000;

/** D11: advice obeys the stop rule. A step that erases the last copy of some data has the risk `MayLoseData`. */
export class Advice {
  readonly #world: World;
  readonly #report: (rule: string, message: string) => void;

  constructor(world: World, report: (rule: string, message: string) => void) {
    this.#world = world;
    this.#report = report;
    world.kubernetes.objects.watch('raftclusters', ({ before, after }) => {
      const findings = after?.object.status?.findings;
      if (!findings || JSON.stringify(findings) === JSON.stringify(before?.object.status?.findings)) return;
      for (const finding of findings)
        for (const step of restoreFinding(finding, { namespace, raftCluster: cluster.name }).steps) this.#check(step);
    });
  }

  #check({ command, risk }: Step): void {
    if (risk === 'MayLoseData' || !(command.kind in deletionCommands)) return;
    if ('pvcs' in command) return this.#report('D11', `step ${command.kind} deletes a PVC without a warning`);
    const pods = ('pods' in command ? command.pods : [])
      .flatMap((name) => this.#world.kubernetes.objects.get('pods', namespace, name) ?? [])
      .filter((pod) => !this.#wasJustDoomed(pod));
    for (const pod of pods) {
      const loss = lastCopyOn(this.#world, pod, pods);
      if (loss !== undefined)
        return this.#report('D11', `step ${command.kind} stops ${pod.metadata.name} without a warning, but ${loss}`);
    }
  }

  #wasJustDoomed(pod: PodObject): boolean {
    const { kubernetes, now } = this.#world;
    return now - (kubernetes.volumes.mountOf(pod)?.doomedAt ?? -Infinity) < noticeTime;
  }
}
