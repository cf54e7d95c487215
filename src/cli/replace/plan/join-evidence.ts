/** The claim that the empty pod joins the cluster instead of starting a second one. */
import { sentences } from '../../../api/advice/text.ts';
import { scriptVariable } from '../../../api/stores.ts';
import type { PodToReplace } from '../read/subject.ts';
import { requestStep } from '../request.ts';
import type { JoinEvidence, Objection } from './procedure.ts';
import { unlessStated } from './procedure.ts';

/** For a pod template that is no evidence. `check` says what the user has to confirm. */
export function vouchedJoin({ request, pod, assumed }: PodToReplace, check: string): JoinEvidence | Objection {
  if (request.scriptJoins || assumed.includes('--script-joins')) return { kind: 'vouched' };
  return unlessStated(
    '--script-joins',
    `The pod template does not show that an empty pod joins the cluster instead of starting a second one. ${check}`,
    sentences(requestStep(pod.namespace, { ...request, scriptJoins: true }, { lead: 'Then run' })),
  );
}

const descriptions = {
  sample: 'The start script is that of the etcd sample, which adds the empty pod as a new member.',
  bitnami: "With these settings, the start script of Bitnami's chart adds the empty pod as a new member.",
  declared: `Not verified: your pod template states that the empty pod joins the cluster (${scriptVariable}).`,
  vouched: 'Not verified: you state with --script-joins that the empty pod joins the cluster.',
  neverBootstraps: 'An empty server starts no cluster unless something initializes it.',
  needsQuorum: 'An empty clustered server elects no leader by itself.',
} as const;

export function describeJoin(evidence: JoinEvidence): string {
  return evidence.kind === 'setting'
    ? `The pod template sets ${evidence.name}, with which an empty pod joins the cluster.`
    : descriptions[evidence.kind];
}
