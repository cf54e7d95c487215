/**
 * The advice for causes that logs show. A log only chooses among steps: it removes some, and adds none that acts without checks of
 * its own. Any other step that deletes something keeps its condition.
 */
import { evidenceOf } from '../../../api/advice/finding.ts';
import { ranked } from '../../../api/advice/ranking.ts';
import type { Step } from '../../../api/advice/step.ts';
import { evidence, text } from '../../../api/advice/text.ts';
import { someOf } from '../../../api/text.ts';
import { dataPolicyOf } from '../../../membership/data/policies.ts';
import type { LogCause } from '../../../stores/common/log.ts';
import { drivers } from '../../../stores/drivers.ts';
import { found, isEmpty } from '../findings.ts';
import type { ReportFinding } from '../findings.ts';
import type { DraftReport } from '../report.ts';
import type { ContainerRun } from './containers.ts';
import type { LoggedCause } from './logged-cause.ts';
import { remedies } from './remedies.ts';

export interface Explained extends LoggedCause {
  readonly pod: string;
  readonly run: ContainerRun;
  /** The pod whose log has the line. */
  readonly witness: string;
}

/** A new member on an empty volume is the repair. */
const needsReplacement: ReadonlySet<LogCause> = new Set([
  'MemberRemoved',
  'MemberStillListed',
  'VolumeDamaged',
  'VolumeEmpty',
]);
/** The pod's data is not the problem, or a replacement would change the members of another store. */
const rulesOutReplacement: ReadonlySet<LogCause> = new Set([
  'BadSetting',
  'DiskFull',
  'VolumeUnwritable',
  'StartScriptFails',
  'OtherNamespace',
]);

/** One finding for each cause, with the line of its first pod. */
export function withLogAdvice(diagnosis: DraftReport, explained: readonly Explained[], via: Step['via']): DraftReport {
  if (explained.length === 0) return diagnosis;
  const own = [...Map.groupBy(explained, ({ cause }) => cause).values()].flatMap(([first, ...others]) =>
    first
      ? findingOf(
          first,
          [first, ...others].map(({ pod }) => pod),
          diagnosis,
          via,
        )
      : [],
  );
  const rest = explained.reduce(
    (findings, each) => findings.flatMap((one) => revised(one, each, diagnosis)),
    diagnosis.findings,
  );
  return { ...diagnosis, findings: ranked([...rest, ...own]) };
}

function findingOf(first: Explained, pods: readonly string[], diagnosis: DraftReport, via: Step['via']): ReportFinding {
  const { cause, quotation, witness, peer } = first;
  const { shows, steps } = remedies[cause];
  const whose = pods.length === 1 && witness === first.pod ? 'Its log' : `The log of ${witness}`;
  const line = evidence(`the log of ${witness}`, quotation);
  // The finding on a conflict between clusters says more than the line.
  const source = cause === 'OtherCluster' ? 'Pod' : 'Container';
  return {
    ...found(source, cause, text`${whose} shows ${shows(peer)}: ${line}.`, ...pods),
    label: someOf(pods),
    steps: steps({ ...first, pods, diagnosis }).map((each) => ({ ...each, via })),
  };
}

/** Another finding, without the guesses that the log has settled. */
function revised(
  finding: ReportFinding,
  { pod, cause, run }: Explained,
  { members, store }: DraftReport,
): readonly ReportFinding[] {
  const { allowsReplacement } = dataPolicyOf(drivers[store]);
  // A start script can keep its container running without a server.
  const isServerDown = run.exit !== undefined || cause === 'MemberStillListed';
  if (allowsReplacement && needsReplacement.has(cause))
    return [isServerDown ? withCertainReplacement(finding, pod, cause) : finding];
  if (!needsReplacement.has(cause) && !rulesOutReplacement.has(cause)) return [finding];
  const names = new Set([pod, ...members.flatMap((member) => (member.pod === pod ? [member.name, member.id] : []))]);
  const isAboutPod = finding.subjects.length > 0 && finding.subjects.every((each) => names.has(each));
  // An older operator's advice is only text.
  const isQuoted = finding.source === 'Member' && evidenceOf(finding).some(({ source }) => source === 'the operator');
  const isGuess =
    finding.cause === 'MayHaveLostDisk' || isQuoted || (finding.source === 'Member' && run.exit !== undefined);
  if (isGuess && (isAboutPod || finding.steps.some((each) => isOn(pod, each)))) return [];
  const steps = finding.steps.filter(
    (each) => !isOn(pod, each) || !(isReplacement(each) || (cause === 'OtherNamespace' && each.risk !== 'Reads')),
  );
  const rest = { ...finding, steps };
  return isEmpty(rest) && !isEmpty(finding) ? [] : [rest];
}

/** The command judges the replacement itself, without any log. A new template may still be the cause. */
function withCertainReplacement(finding: ReportFinding, pod: string, cause: LogCause): ReportFinding {
  const index = finding.steps.findIndex((each) => isOn(pod, each) && isReplacement(each));
  if (index === -1) return finding;
  const wording =
    index === 0
      ? { condition: undefined, lead: `Replace the member of pod ${pod} with` }
      : { condition: 'Otherwise', lead: `replace the member of pod ${pod} with` };
  return {
    ...finding,
    cause,
    steps: finding.steps.flatMap((each, at) => {
      if (at === index) return { ...each, ...wording };
      return isOn(pod, each) && isLogStep(each) ? [] : each;
    }),
  };
}

function isOn(pod: string, { command }: Step): boolean {
  return ('pods' in command && command.pods.includes(pod)) || ('pod' in command && command.pod === pod);
}

function isReplacement({ command }: Step): boolean {
  return command.kind === 'ReplaceMember';
}

function isLogStep({ command }: Step): boolean {
  return command.kind === 'ShowPreviousLog' || command.kind === 'ShowLog' || command.kind === 'ShowContainerLog';
}
