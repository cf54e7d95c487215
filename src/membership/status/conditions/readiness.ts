import { isTested } from '../../../api/stores.ts';
import { tokenExpiryNote } from '../../../api/token-expiry-note.ts';
import { formatTime } from '../../../ports/wall-time.ts';
import { isToReturn, notLive } from '../../assess/not-live.ts';
import type { Findings } from './findings.ts';
import type { Finding } from '../../model/finding.ts';
import type { Assessment } from '../../assess/assessment.ts';

interface Parts {
  readonly health: Finding;
  readonly sync: Finding;
  readonly stalled: Finding | undefined;
  readonly reconciling: Finding | undefined;
}

/**
 * What people see first, `kubectl get raft`: the reason of the first that is not well; while all are, what is going on. A
 * cluster that is stalled is not ready. Whatever it says, it names the voters that are to come back.
 */
export function readiness(findings: Findings, parts: Parts): Finding {
  const finding = summary(findings, parts);
  const notes = [untestedVersions(findings), expiringToken(findings)].filter((note) => note !== undefined);
  return notes.length === 0 ? finding : { ...finding, message: [finding.message, ...notes].join(' ') };
}

function expiringToken({ context: { facts } }: Findings): string | undefined {
  return facts.tokenExpiresAt === undefined ? undefined : tokenExpiryNote(formatTime(facts.tokenExpiresAt));
}

function untestedVersions({ context: { judgement, settings } }: Findings): string | undefined {
  const { store } = settings;
  const versions = new Set(judgement.views.flatMap(({ view }) => view.version ?? []));
  const untested = [...versions].filter((version) => !isTested(store, version)).toSorted();
  if (untested.length === 0) return undefined;
  const range = `${store.versions.oldest} to ${store.versions.newest}`;
  return `${store.name} ${untested.join(', ')} is outside the tested range (${range}): see docs/stores/README.md.`;
}

function summary(findings: Findings, { health, sync, stalled, reconciling }: Parts): Finding {
  const missing = missingVoters(findings);
  const unwell = [health, sync].find(({ status }) => status !== 'True');
  const finding = unwell ?? (stalled && ({ ...stalled, status: 'False' } as const)) ?? reconciling;
  if (finding) return { ...finding, message: finding.message + notLive(missing, findings.context) };
  const { liveVoters, quorum } = findings.context.judgement;
  if (missing.length === 0 || liveVoters.length > quorum) return health;
  return { ...health, reason: 'VoterNotLive', message: `${health.message} Losing one more voter will break quorum.` };
}

/** Voters that are not live although there is a leader, and whose pods are wanted. */
function missingVoters({ context, assessments }: Findings): readonly Assessment[] {
  if (!context.state.leader) return [];
  return assessments.filter(
    ({ suffrage, live, target }) => suffrage === 'Voter' && !live && isToReturn(target, context),
  );
}
