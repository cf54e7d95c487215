/** What the governing Services and the network policies say about a store that is not healthy. */
import { ranked } from '../../../api/advice/ranking.ts';
import { sentences } from '../../../api/advice/text.ts';
import { found } from '../findings.ts';
import type { Subject } from '../subject.ts';
import { isHealthy } from '../report.ts';
import type { DraftReport } from '../report.ts';
import { cutOffPods, showsLostPeer } from './cut-off.ts';
import { peersOf } from './peers.ts';
import { checkPolicies } from './policies.ts';
import { nameUse } from './service-names.ts';
import { checkServices } from './services.ts';

const doubt = 'Live members reach each other all the same, so it is not enforced or their connections are older.';

/**
 * Changes no verdict. A fault is the cause only of pods that nothing else explains, and otherwise a remark, so the report must
 * already have what the logs show.
 */
export async function checkNetwork(diagnosis: DraftReport, { session, snapshot }: Subject): Promise<DraftReport> {
  const { api, clock } = session;
  const peers = peersOf(diagnosis, snapshot);
  if (isHealthy(diagnosis) || peers.pods.length === 0) return diagnosis;
  const names = nameUse(api, peers);
  const [services, policies] = await Promise.all([checkServices(api, peers, names), checkPolicies(api, peers, names)]);
  const cutOff = cutOffPods(diagnosis, peers.pods, clock.now().wall);
  const faults = [...services.faults, ...policies.faults].toSorted((a, b) => Number(b.isSure) - Number(a.isSure));
  const logLostPeer = new Set(diagnosis.findings.filter(showsLostPeer).flatMap(({ subjects }) => subjects));
  // Against live peers, only the pod's own log can show that the fault is real.
  const likely = faults.find(({ blocked, isContradicted }) =>
    blocked.some((pod) => cutOff.has(pod) && (isContradicted !== true || logLostPeer.has(pod))),
  );
  const findings = faults.map((fault) => {
    const { cause, state, step, blocked } = fault;
    const isDoubted = fault !== likely && fault.isContradicted === true;
    const message = isDoubted
      ? sentences(state, doubt)
      : sentences(state, fault === likely && 'That is the likely cause.', step);
    return found(fault === likely ? 'Network' : 'Remark', cause, message, ...blocked);
  });
  const remarks = [...services.remarks, ...policies.remarks, ...names.unread];
  // The fault settles what such a log leaves open.
  const others = diagnosis.findings.map((each) =>
    likely && showsLostPeer(each) ? { ...each, source: 'Pod', steps: [] } : each,
  );
  return { ...diagnosis, findings: ranked([...others, ...findings, ...remarks]) };
}
