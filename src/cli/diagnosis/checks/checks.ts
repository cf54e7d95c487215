import { deletionGuardOf } from '../../check/deletion-guard.ts';
import { checkDeadMembers } from '../dead-members.ts';
import { checkDeletingPvcs } from '../deleting-pvcs.ts';
import { checkIdentities } from '../identity/identity.ts';
import { checkEvents } from './events.ts';
import { checkLogs } from '../logs/logs.ts';
import { checkLostVolumes } from './lost-volumes.ts';
import { checkNetwork } from '../network/network.ts';
import { checkOfflineStreams } from '../offline-streams.ts';
import { checkReplacements } from './replacements.ts';
import type { DraftReport } from '../report.ts';
import { checkSetup } from '../setup/setup.ts';
import type { Subject } from '../subject.ts';
import { checkTimeLeft } from './time-left.ts';
import { checkUnknownCauses } from './unknown-causes.ts';
import { checkWaiting } from './waiting.ts';

export interface DiagnosisCheck {
  readonly run: (diagnosis: DraftReport, subject: Subject) => DraftReport | Promise<DraftReport>;
  /** It sends requests to explain a verdict. A quick diagnosis skips it, so its headlines are ignored. */
  readonly onlyExplains?: true;
}

/** Every check of a store, in order. Each sees the findings of those before it. */
export const diagnosisChecks: readonly DiagnosisCheck[] = [
  { run: checkOfflineStreams, onlyExplains: true },
  { run: checkSetup },
  { run: checkIdentities },
  { run: checkLostVolumes },
  { run: checkEvents, onlyExplains: true },
  { run: checkLogs, onlyExplains: true },
  // A fault of the network is the cause only of pods that nothing above explains.
  { run: checkNetwork, onlyExplains: true },
  { run: checkReplacements },
  { run: checkUnknownCauses },
  { run: checkDeadMembers },
  { run: checkTimeLeft },
  { run: checkDeletingPvcs },
  { run: checkWaiting, onlyExplains: true },
  { run: checkDeletionGuard, onlyExplains: true },
];

async function checkDeletionGuard(diagnosis: DraftReport, { session, cluster }: Subject): Promise<DraftReport> {
  if (!cluster) return diagnosis;
  return { ...diagnosis, deletionGuard: await deletionGuardOf(session.api, diagnosis.namespace, cluster) };
}
