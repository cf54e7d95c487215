/** The findings behind the conditions and rows of a RaftCluster's status. */
import { restoreFinding } from '../../api/advice/finding.ts';
import type { Finding, FindingSource } from '../../api/advice/finding.ts';
import { evidence, text } from '../../api/advice/text.ts';
import type { RaftClusterSpec, RaftClusterStatus } from '../../api/raftcluster.ts';
import type { MemberRow } from '../../membership/status/status.ts';
import { storeArgumentsOf } from '../io/repeated-flags.ts';
import { viaRaftCluster } from '../io/steps.ts';
import { withoutDetails, withoutLooks, withVia } from './findings.ts';

export interface StoredStatus {
  readonly namespace: string;
  readonly name: string;
  readonly spec: RaftClusterSpec;
  readonly status: RaftClusterStatus;
}

export function storedFindings({ namespace, name, spec, status }: StoredStatus): readonly Finding[] {
  const via = viaRaftCluster(storeArgumentsOf(spec));
  const site = { namespace, raftCluster: name };
  return (status.findings ?? []).map((each) => withoutLooks(withVia(restoreFinding(each, site), via)));
}

/** The finding of this source, and on this subject if there is one. */
export function findAmong(findings: readonly Finding[], source: FindingSource, subject?: string): Finding | undefined {
  return findings.find((each) => each.source === source && (subject === undefined || each.subjects[0] === subject));
}

/** For a message that has no finding, as from an older operator. It is only text, in which a store's words may be mixed. */
export function quoted(source: FindingSource, cause: string, message: string, ...subjects: readonly string[]): Finding {
  return { source, cause, subjects, state: text`${evidence('the operator', message)}`, steps: [] };
}

/** The finding on a member, without the reason why it is kept, and for a pod that is down without what its cause implies. */
export function memberFinding(findings: readonly Finding[], row: MemberRow, isDown: boolean): Finding {
  const { id, name = id, reason, message } = row;
  const finding = findAmong(findings, 'Member', name) ?? quoted('Member', reason, message, name);
  return { ...finding, state: withoutDetails(finding.state, isDown ? 'all' : 'leading') };
}
