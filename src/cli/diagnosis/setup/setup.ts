/** Faults that the pods' own spec shows. */
import { ranked } from '../../../api/advice/ranking.ts';
import type { DraftReport } from '../report.ts';
import type { Subject } from '../subject.ts';
import { serverPods } from '../../kube/server-pods.ts';
import { orderedStartFindings } from './ordered-start.ts';
import { unmountedPvcFindings } from './unmounted-pvcs.ts';

export async function checkSetup(diagnosis: DraftReport, subject: Subject): Promise<DraftReport> {
  const pods = serverPods(diagnosis.store, subject.snapshot);
  const unmounted = await unmountedPvcFindings(diagnosis.store, pods, subject);
  const headline = { verdict: 'findings', text: 'The data is not on the PVCs.' } as const;
  return {
    ...diagnosis,
    ...(unmounted.length > 0 && { headlines: [headline, ...diagnosis.headlines] }),
    findings: ranked([...unmounted, ...diagnosis.findings, ...orderedStartFindings(diagnosis, subject)]),
  };
}
