import type { Manifest } from '../../testbed/kube-object.ts';
import type { Installation, Subject } from '../subject.ts';

/** A public incident. README.md has its source and its score. */
export interface Incident extends Pick<Installation, 'store' | 'setup'> {
  readonly name: string;
  /** Whether the first advice is known to lead to a working client. */
  readonly isHelped: boolean;
  /** The manifests as their owner has them at that stage. */
  readonly edit?: (manifest: Manifest, stage: Stage) => Manifest;
  /** Breaks a store that has formed. Without it, the first installation fails. */
  readonly fail?: (subject: Subject) => Promise<void>;
  /** A step that matches this names the fix of the thread, so the user applies that. */
  readonly namesFix: RegExp;
  /** The conditions of steps that are true here. The user skips a step with any other. */
  readonly trueConditions?: RegExp;
  /** What the fix needs besides the manifests. */
  readonly fix?: (subject: Subject) => Promise<void>;
  /** What else must hold, if writes succeed in spite of the incident. */
  readonly isOver?: (subject: Subject) => Promise<boolean> | boolean;
}

export type Stage = 'installed' | 'broken' | 'fixed';
