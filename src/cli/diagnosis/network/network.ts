/** What the governing Services and the network policies say about a store that is not healthy. */
import { ranked } from '../../../api/advice/ranking.ts';
import { sentences } from '../../../api/advice/text.ts';
import type { Session } from '../../kube/session.ts';
import type { Snapshot } from '../../kube/snapshot.ts';
import { found } from '../findings.ts';
import type { Report } from '../report.ts';
import { cutOffPods, showsLostPeer } from './cut-off.ts';
import { peersOf } from './peers.ts';
import { checkPolicies } from './policies.ts';
import { nameUse } from './service-names.ts';
import { checkServices } from './services.ts';

/**
 * Changes no verdict. A fault is the cause only of pods that nothing else explains, and otherwise a remark, so the report must
 * already have what the logs show.
 */
export async function withNetwork({ api, clock }: Session, report: Report, snapshot: Snapshot): Promise<Report> {
  const peers = peersOf(report, snapshot);
  if (report.verdict === 'healthy' || peers.pods.length === 0) return report;
  const names = nameUse(api, peers);
  const [services, policies] = await Promise.all([checkServices(api, peers, names), checkPolicies(api, peers, names)]);
  const cutOff = cutOffPods(report, peers.pods, clock.now().wall);
  const faults = [...services.faults, ...policies.faults].toSorted((a, b) => Number(b.isSure) - Number(a.isSure));
  const likely = faults.find(({ blocked }) => blocked.some((pod) => cutOff.has(pod)));
  const findings = faults.map((fault) => {
    const { cause, state, step, blocked } = fault;
    const message = sentences(state, fault === likely && 'That is the likely cause.', step);
    return found(fault === likely ? 'Network' : 'Remark', cause, message, ...blocked);
  });
  const remarks = [...services.remarks, ...policies.remarks, ...names.unread];
  // The fault settles what such a log leaves open.
  const others = report.findings.map((each) =>
    likely && showsLostPeer(each) ? { ...each, source: 'Pod', steps: [] } : each,
  );
  return { ...report, findings: ranked([...others, ...findings, ...remarks]) };
}
