import type { Finding } from '../../api/advice/finding.ts';
import type { MessagePart } from '../../api/advice/message.ts';
import type { Step } from '../../api/advice/step.ts';
import { partsOf } from '../../api/advice/text.ts';
import { clipped, limits } from '../../api/limits.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { findings as schema } from '../../api/status-findings.ts';
import type { StoredFinding } from '../../api/status-findings.ts';

/** The field `findings`, which is absent for a healthy store. */
export function findingsField(findings: readonly Finding[]): Pick<RaftClusterStatus, 'findings'> {
  // The schema drops the namespace and the RaftCluster. One invalid name would make the API server reject the whole status.
  const valid = findings.slice(0, limits.findings).flatMap((finding) => {
    const whole = storedFinding(finding);
    return schema.element.safeParse(whole).data ?? schema.element.safeParse({ ...whole, steps: [] }).data ?? [];
  });
  // An undefined field would differ from the status that is read back.
  // oxlint-disable-next-line typescript/no-unsafe-assignment -- only undefined fields are lost
  return valid.length > 0 ? { findings: JSON.parse(JSON.stringify(valid)) } : {};
}

function storedFinding({ source, cause, subjects, state, steps, noStep }: Finding): object {
  return {
    source,
    cause,
    subjects: subjects.length > 0 ? subjects.slice(0, limits.members) : undefined,
    state: partsOf<MessagePart>(state).flatMap(storedWords).slice(0, limits.findingParts),
    steps: steps.length > 0 ? steps.slice(0, limits.findingParts).map(storedStep) : undefined,
    noStep,
  };
}

function storedWords(part: string | MessagePart): StoredFinding['state'] {
  if (typeof part === 'string') return [{ text: clipped(part) }];
  if (part.part === 'evidence') return [{ text: clipped(part.text), source: part.source }];
  return part.part === 'detail' ? [{ text: clipped(part.text), isDetail: true }] : [];
}

function storedStep({ command, risk, condition, lead, tail, isSequel }: Step): object {
  return { ...command, risk, condition, lead: clipped(lead), tail: tail && clipped(tail), isSequel };
}
