import type { Command } from '../../../../src/api/advice/command.ts';
import { restoreFinding } from '../../../../src/api/advice/finding.ts';
import type { FindingSource } from '../../../../src/api/advice/finding.ts';
import { lineOf, render } from '../../../../src/api/advice/message.ts';
import type { Step as Advised } from '../../../../src/api/advice/step.ts';
import type { RaftClusterStatus } from '../../../../src/api/raftcluster.ts';
import { cluster, namespace } from '../../world/world.ts';

/** One thing that the user does for a step of a finding. */
export type Step =
  | {
      readonly kind: 'scale';
      readonly resource: 'statefulsets' | 'raftclusters';
      readonly name: string;
      readonly replicas: number;
    }
  | { readonly kind: 'patch'; readonly name: string; readonly updateStrategy: object }
  | { readonly kind: 'delete pod' | 'delete pvc' | 'evict' | 'restart outdated' | 'wake'; readonly name: string }
  | { readonly kind: 'bypass' | 'lift' | 'reconcile' | 'revert' | 'fix' | 'add voters' | 'lower spareVoters' };

/** A step of a finding, with its sequels. */
export interface Remedy {
  readonly kind: Command['kind'];
  /** Only for the trace. */
  readonly text: string;
  readonly steps: readonly Step[];
  /** A command must work as printed. Advice in words may not apply. */
  readonly isCommand: boolean;
  /** The step warns that data may be lost. */
  readonly isRisky: boolean;
}

/** The steps of the findings from these sources, in their order. */
export function advisedIn(
  { findings = [] }: RaftClusterStatus,
  ...sources: readonly FindingSource[]
): readonly Advised[] {
  return findings
    .filter(({ source }) => sources.some((each) => each === source))
    .flatMap((finding) => restoreFinding(finding, { namespace, raftCluster: cluster.name }).steps);
}

/** The remedies of the disruption guard that the user can follow, including those for the quorum if it refers to them. */
export function remediesOf(status: RaftClusterStatus): readonly Remedy[] {
  const advised = advisedIn(status, 'DisruptionGuard').flatMap((step) =>
    step.command.kind === 'RestoreQuorum' ? advisedIn(status, 'QuorumLost', 'QuorumUnknown') : step,
  );
  return advised.flatMap((first, index) => {
    if (first.isSequel === true) return [];
    const end = advised.findIndex(({ isSequel }, at) => at > index && isSequel !== true);
    const whole = advised.slice(index, end === -1 ? undefined : end);
    const steps = whole.flatMap(({ command }) => stepsOf(command));
    if (steps.length === 0) return [];
    return {
      kind: first.command.kind,
      text: whole.map((step) => render(step)).join(' '),
      steps,
      isCommand: whole.some((step) => lineOf(step) !== undefined),
      isRisky: whole.some(({ risk }) => risk === 'MayLoseData'),
    };
  });
}

/** `guard bypass` on the user's own initiative. Its confirmation shows the risks in the status. */
export function unadvisedBypass({ disruptionGuard }: RaftClusterStatus): Remedy {
  const risks = (disruptionGuard?.rollouts ?? []).flatMap(({ bypassRisk }) => bypassRisk ?? []);
  const text = `guard bypass: ${risks.join(' ')}`;
  return { kind: 'BypassGuard', text, steps: [{ kind: 'bypass' }], isCommand: true, isRisky: risks.length > 0 };
}

const withoutNames: Partial<Record<Command['kind'], readonly Step[]>> = {
  AddVoters: [{ kind: 'add voters' }],
  BypassGuard: [{ kind: 'bypass' }],
  FixPodOrTemplate: [{ kind: 'fix' }, { kind: 'revert' }],
  LiftGuard: [{ kind: 'lift' }],
  LiftGuardByHand: [{ kind: 'lift' }],
  LowerSpareVoters: [{ kind: 'lower spareVoters' }],
  Reconcile: [{ kind: 'reconcile' }],
  RevertTemplate: [{ kind: 'revert' }],
};

/** None for a step that only reads, or that the user cannot take. */
function stepsOf(command: Command): readonly Step[] {
  const rollingUpdate = { partition: 0 };
  switch (command.kind) {
    case 'ScaleStatefulSet':
      return [{ kind: 'scale', resource: 'statefulsets', name: command.statefulSet, replicas: command.replicas }];
    case 'ScaleRaftCluster':
      return [{ kind: 'scale', resource: 'raftclusters', name: command.raftCluster, replicas: command.replicas }];
    case 'SetPartition':
      return [{ kind: 'patch', name: command.statefulSet, updateStrategy: { rollingUpdate } }];
    case 'UseRollingUpdate':
      return [{ kind: 'patch', name: command.statefulSet, updateStrategy: { type: 'RollingUpdate', rollingUpdate } }];
    case 'RestartOutdated':
      return [{ kind: 'restart outdated', name: command.statefulSet }];
    case 'WakeController':
      return [{ kind: 'wake', name: command.statefulSet }];
    case 'DeletePods':
      return command.pods.map((name) => ({ kind: 'delete pod', name }));
    case 'DeletePvcs':
      return command.pvcs.map((name) => ({ kind: 'delete pvc', name }));
    case 'EvictPod':
      return command.pods.map((name) => ({ kind: 'evict', name }));
    default:
      return withoutNames[command.kind] ?? [];
  }
}
