/** Faults that the pods' own spec shows. They cost no request. */
import { ranked } from '../../../api/advice/ranking.ts';
import type { Snapshot } from '../../kube/snapshot.ts';
import type { Report } from '../report.ts';
import { verdictOf } from '../verdict.ts';
import { podIpFindings } from './pod-ips.ts';
import { serverPods } from '../../kube/server-pods.ts';
import { unmountedPvcFindings } from './unmounted-pvcs.ts';

export function withSetup(report: Report, snapshot: Snapshot): Report {
  if (report.usesRaft === false) return report;
  const pods = serverPods(report.store, snapshot);
  const unmounted = unmountedPvcFindings(report.store, pods);
  const headline = { verdict: 'findings', text: 'The data is not on the PVCs.' } as const;
  return {
    ...report,
    ...(unmounted.length > 0 && verdictOf([headline, ...report.headlines])),
    findings: ranked([...unmounted, ...report.findings, ...podIpFindings(report, pods)]),
  };
}
