import type { Step, Wording } from '../../api/advice/step.ts';
import { step } from '../../api/advice/step.ts';

/** What the user has requested. */
export interface Request {
  /** The target as the user typed it, with the flags that reach it. */
  readonly store: readonly string[];
  /** In the order of their replacement. */
  readonly pods: readonly string[];
  /** The user has confirmed what a start script does that the pod template does not show. */
  readonly scriptJoins: boolean;
  /** The user has confirmed that the live members have the data, although they omit many of the pods. */
  readonly othersHaveData?: boolean;
  /** The user has confirmed that the pods get empty volumes that are large enough. */
  readonly volumeFits?: boolean;
  /** The old volumes need not be kept. */
  readonly noBackup?: boolean;
}

/** Each flag accepts one risk. */
export interface NeededFlag {
  readonly flag: '--accept-data-loss' | '--no-backup' | '--others-have-data' | '--script-joins' | '--volume-fits';
  readonly reason: string;
}

/** The command for this request, with more flags. */
export function requestStep(namespace: string, request: Request, wording: Wording, more: readonly string[] = []): Step {
  const { store, pods, scriptJoins, othersHaveData, volumeFits, noBackup } = request;
  const flags = [
    ...(scriptJoins ? ['--script-joins'] : []),
    ...(othersHaveData === true ? ['--others-have-data'] : []),
    ...(volumeFits === true ? ['--volume-fits'] : []),
    ...(noBackup === true ? ['--no-backup'] : []),
    ...more,
  ];
  return step({ kind: 'RunReplacement', namespace, store, pods, flags }, wording);
}

/** Lowest ordinal first, because with OrderedReady no pod is created before the lower ones are Ready. */
export function inOrder(pods: readonly string[]): readonly string[] {
  return pods.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }));
}
