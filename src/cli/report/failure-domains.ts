/** What a report says about nodes and zones. It uses the current pods, because an older operator leaves stale fields. */
import { criticalDomain, domainTolerances } from '../../api/failure-domains.ts';
import type { DomainTolerances, FailureDomain } from '../../api/failure-domains.ts';
import { someOf } from '../../api/text.ts';
import { quorumOf } from '../../membership/views/quorum.ts';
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

export function spreadingAdvice({ criticalDomain: domain }: DomainReport): readonly string[] {
  if (!domain) return [];
  const remedy = domain.kind === 'node' ? 'Require one pod per node' : 'Spread the pods over three zones';
  return [
    `${someOf(domain.voters)} share ${domain.kind} ${domain.name}.`,
    `${remedy} in the chart (docs/runbooks/shared-node.md).`,
  ];
}
