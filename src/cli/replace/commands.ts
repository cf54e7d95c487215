import type { OtherCommand, StoppingCommand } from '../../api/advice/command.ts';
import type { Message } from '../../api/advice/message.ts';
import { step, stoppingStep } from '../../api/advice/step.ts';
import type { StopVerdict } from '../../api/advice/step.ts';
import { sentences } from '../../api/advice/text.ts';
import type { Procedure } from './procedure.ts';
import type { Subject } from './subject.ts';

/**
 * The commands of a replacement, each of which needs the success of the one before. No guard is lifted: the deletion guard
 * is overridden only on objects that the next command deletes.
 */
export function commandsFor(subject: Subject, procedure: Procedure, verdict: StopVerdict): readonly Message[] {
  const { volumes, isStranded, isHeld } = subject;
  const { preparation = [], removal = [], completion = [] } = procedure;
  const { namespace, name: pod, terminating } = subject.pod;
  // The notes before the script name the losses.
  const deletion = (command: StoppingCommand) => sentences({ ...stoppingStep(command, bare, verdict), ...bare });
  const deletePod = (waits: boolean) => [
    // The guard does not check a pod that is terminating already.
    ...(terminating ? [] : [scriptLine({ kind: 'AllowDeletion', namespace, type: 'pod', names: [pod] })]),
    deletion({ kind: 'DeleteReplacedPod', namespace, pod, isForced: isStranded, waits }),
  ];
  // A terminating pod accepts no new finalizer. On a dead node it needs none, because it stays until it is forced.
  const holds = isHeld || (procedure.stopsFirst === true && !terminating);
  const stop = [
    ...(isHeld ? [] : [scriptLine({ kind: 'HoldPod', namespace, pod })]),
    ...deletePod(false),
    scriptLine({ kind: 'AwaitPodStop', namespace, pod }),
  ];
  const pvcs = volumes.data.map((pvc) => pvc.name);
  const deletePvcs = [
    scriptLine({ kind: 'AllowDeletion', namespace, type: 'pvc', names: pvcs }),
    deletion({ kind: 'DeleteReplacedPvcs', namespace, pvcs }),
  ];
  return [
    ...volumes.data.flatMap(({ volume }) => (volume === undefined ? [] : scriptLine({ kind: 'RetainVolume', volume }))),
    ...preparation.map(scriptLine),
    ...(holds ? stop : []),
    ...removal.map(scriptLine),
    ...(pvcs.length > 0 ? deletePvcs : []),
    ...(holds ? [scriptLine({ kind: 'ReleasePod', namespace, pod })] : deletePod(true)),
    ...completion.map(scriptLine),
  ];
}

const bare = { lead: '', form: 'bare', tail: '' } as const;

/** A command without any words around it. */
export function scriptLine(command: OtherCommand): Message {
  return sentences(step(command, bare));
}
