import { podFailures } from '../pod-failure.ts';
import type { DraftReport } from '../report.ts';
import type { Subject } from '../subject.ts';

/** Where Kubernetes shows that a pod cannot get to its volume, the advice to replace its member is no guess. */
export function checkLostVolumes(diagnosis: DraftReport, { snapshot, settings }: Subject): DraftReport {
  const failures = podFailures(snapshot, settings);
  const isCutFromVolume = (name: string) => {
    const pod = diagnosis.members.find((member) => member.name === name)?.pod ?? name;
    return failures.get(pod)?.isVolumeUnreachable === true;
  };
  const findings = diagnosis.findings.map((finding) =>
    finding.cause === 'PodNotRunning' && finding.subjects.some(isCutFromVolume)
      ? { ...finding, cause: 'VolumeUnreachable' }
      : finding,
  );
  return { ...diagnosis, findings };
}
