import { commandLine } from '../../../../src/api/advice/command.ts';
import { plainShell } from '../../../../src/api/advice/commands/builder.ts';
import { disruptionGuardKey, liftedValue } from '../../../../src/api/disruption-guard.ts';
import { manualManager } from '../../../../src/api/manual-change.ts';

/** Lifts the disruption guard of one RaftCluster without the plugin, as the status advises. */
export function liftCommand(raftCluster: string, namespace: string): string {
  return String(commandLine({ kind: 'LiftGuardByHand', namespace, raftCluster }, plainShell));
}

/** The same for every RaftCluster. */
export const liftAllCommand =
  `kubectl annotate raft --all -A --overwrite --field-manager=${manualManager} ${disruptionGuardKey}=${liftedValue} && ` +
  `kubectl delete pdb -A -l ${disruptionGuardKey}`;
