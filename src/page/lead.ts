import { restoreFinding } from '../api/advice/finding.ts';
import type { Finding } from '../api/advice/finding.ts';
import { render } from '../api/advice/message.ts';
import { nextStep, ranked } from '../api/advice/ranking.ts';
import { step } from '../api/advice/step.ts';
import type { Step } from '../api/advice/step.ts';
import { sentences } from '../api/advice/text.ts';
import type { RaftClusterStatus } from '../api/raftcluster.ts';
import type { Health } from './health.ts';

/** What a cluster page says first. */
export interface Lead {
  /** What is the case. Empty for a healthy store. */
  readonly states: readonly { readonly cause: string | undefined; readonly text: string }[];
  /** The next step, or why there is none. */
  readonly action: string | undefined;
  /** The steps that remain if that one does not help. */
  readonly later: string | undefined;
  /** The members and pods whose messages this repeats. */
  readonly subjects: readonly string[];
}

/** The most important finding and the next step, as the plugin ranks them. */
export function leadOf(
  health: Health,
  status: RaftClusterStatus,
  { name, namespace }: { readonly name: string; readonly namespace: string },
): Lead {
  const site = { namespace, raftCluster: name };
  const states = health.reason === 'Healthy' ? [] : [{ cause: health.reason, text: health.message }];
  const plain = { states, action: undefined, later: undefined, subjects: [] };
  // The rest of a suspended cluster's status is out of date.
  if (health.kind === 'suspended')
    return { ...plain, action: render(step({ kind: 'Resume', ...site }, { lead: 'Run' })) };
  const findings = ranked((status.findings ?? []).map((stored) => restoreFinding(stored, site)));
  const [first] = findings;
  if (first === undefined) return plain;
  const next = nextStep(findings);
  const shown = [...new Set([first, next?.finding ?? first])];
  const later = shown.flatMap(({ steps }) => steps).filter((each) => next?.steps.includes(each) !== true);
  return {
    states: shown.map((finding) => ({ cause: finding.cause, text: stateOf(finding) })),
    action: next ? renderSteps(next.steps) : first.noStep,
    later: renderSteps(later),
    subjects: shown.flatMap(ownSubject),
  };
}

/** The member or pod from whose message a finding was made. */
function ownSubject({ source, subjects }: Finding): readonly string[] {
  return ['Member', 'Pod', 'Membership'].includes(source) ? subjects.slice(0, 1) : [];
}

function stateOf(finding: Finding): string {
  return [...ownSubject(finding), render(finding.state).trim()].join(': ');
}

function renderSteps(steps: readonly Step[]): string | undefined {
  return steps.length > 0 ? render(sentences(...steps)) : undefined;
}
