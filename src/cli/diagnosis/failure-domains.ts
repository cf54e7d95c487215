/** What a report says about nodes and zones. It uses the current pods, because an older operator leaves stale fields. */
import type { Finding } from '../../api/advice/finding.ts';
import { step } from '../../api/advice/step.ts';
import { text } from '../../api/advice/text.ts';
import { criticalDomain, domainTolerances } from '../../api/failure-domains.ts';
import type { DomainTolerances, FailureDomain } from '../../api/failure-domains.ts';
import { someOf } from '../../api/text.ts';
import { quorumOf } from '../../membership/views/quorum.ts';
import { found } from './findings.ts';
import type { MemberReport } from './members.ts';

/** Like `faultTolerance`, these count unknown members as not live. */
export interface DomainReport extends DomainTolerances {
  /** The node or zone whose loss breaks quorum although the loss of one pod would not. */
  readonly criticalDomain?: FailureDomain;
}

/** For a cluster of this many voters, with a verified leader. */
export function domainReport(members: readonly MemberReport[], voters: number): DomainReport {
  const live = members.filter(({ isVoter, state }) => isVoter && state === 'live');
  const critical = criticalDomain(live, quorumOf(voters));
  return { ...domainTolerances(live, quorumOf(voters)), ...(critical && { criticalDomain: critical }) };
}

/** `node a breaks quorum.` */
export function lossOf({ kind, name }: FailureDomain, isExact: boolean): string {
  return `${kind} ${name} ${isExact ? 'breaks' : 'may break'} quorum.`;
}

export function spreadingFindings({ criticalDomain: domain }: DomainReport): readonly Finding[] {
  if (!domain) return [];
  const remedy = domain.kind === 'node' ? 'Require one pod per node' : 'Spread the pods over three zones';
  const spread = step(
    { kind: 'SpreadPods', pods: domain.voters },
    { lead: `${remedy} in the chart (docs/runbooks/shared-node.md)` },
  );
  const message = text`${someOf(domain.voters)} share ${domain.kind} ${domain.name}. ${spread}`;
  return [found('Remark', 'SharedFailureDomain', message, ...domain.voters)];
}
