/** What a status and the plugin decide, without their words. */
import type { RaftClusterStatus } from '../../src/api/raftcluster.ts';
import type { ReportData } from '../../src/cli/report/data.ts';
import type { Objects } from './incidents.ts';
import type { Output } from './plugin.ts';

export function statusIn({ raftclusters }: Objects): RaftClusterStatus {
  return raftclusters?.[0]?.['status'] as RaftClusterStatus;
}

export function operatorDecisions(objects: Objects) {
  const { conditions = [], findings = [] } = statusIn(objects);
  return {
    conditions: conditions.map(({ type, status, reason }) => `${type} ${status} ${reason}`),
    findings: findings.map(({ source, cause, subjects, steps = [] }) => ({
      source,
      cause,
      subjects,
      steps: steps.map(({ condition: _condition, lead: _lead, tail: _tail, ...step }) => step),
    })),
  };
}

export function pluginDecisions({ exitStatus, json, screen, wide }: Output) {
  const { verdict, nextStep, findings } = JSON.parse(json) as ReportData;
  return {
    verdict,
    exitStatus,
    nextStep: nextStep && withoutWords(nextStep),
    findings: findings.map(withoutWords),
    screen: commandsOn(screen),
    wide: commandsOn(wide),
  };
}

function withoutWords({ source, cause, subjects, steps }: NonNullable<ReportData['nextStep']>) {
  return { source, cause, subjects, steps: steps.map(({ condition: _condition, message: _message, ...step }) => step) };
}

/** The lines that a user would paste. */
function commandsOn(screen: string): readonly string[] {
  return screen.match(/(?<=^ {4})\S.*/gm) ?? [];
}
