import { unsafeMark } from '../e2e/harness/invariants/unsafe.ts';
import type { Condition } from '../twins/cluster-view.ts';
import type { Expectation } from './cells/cell.ts';

export const TERMINAL = { columns: 80, rows: 24 };

/** What the test saw of a failure, over more than one poll. */
export interface Evidence {
  readonly samples: readonly Sample[];
  /** The desired voters that the store's leader does not list. */
  readonly unlisted: readonly string[];
  /** Whether a rollout is unfinished. No cell drains a node. */
  readonly isRolloutPending: boolean;
  readonly alerts: readonly Alert[];
  /** `kubectl raft status` of the RaftCluster, and of the StatefulSet. */
  readonly screens: Readonly<Record<'raftCluster' | 'statefulSet', Screen>>;
}

export interface Sample {
  /** Whether a new client's write succeeded. */
  readonly canWrite: boolean;
  readonly ready: Condition | undefined;
  /** Every message of the status. */
  readonly messages: readonly string[];
}

export interface Alert {
  readonly name: string;
  readonly severity: string;
}

export interface Screen {
  readonly text: string;
  readonly code: number;
}

/** How a cell ended, after its repair. */
export interface Ending {
  readonly isHealthy: boolean;
  readonly isGuarded: boolean;
  readonly unlisted: readonly string[] | undefined;
  readonly kept: readonly string[];
  readonly lost: readonly string[];
  readonly alerts: readonly Alert[];
}

export interface Finding {
  readonly check: 'truth' | 'cause' | 'alert' | 'screen' | 'repair';
  readonly text: string;
}

/** What the product got wrong about a failure. It uses none of the product's rules. */
export function judgeDiagnosis(expected: Expectation, evidence: Evidence): readonly Finding[] {
  return [
    ...evidence.samples.flatMap((sample) => judgeSample(expected, sample, evidence.unlisted)),
    ...judgeAlerts(expected, evidence),
    ...judgeScreens(expected, evidence),
  ].filter((finding, index, all) => all.findIndex(({ text }) => text === finding.text) === index);
}

export function judgeSample(expected: Expectation, sample: Sample, unlisted: readonly string[]): readonly Finding[] {
  const trouble = troubleOf(expected, sample.canWrite, unlisted);
  // Tools read only the status, so True is wrong with any reason while nothing can be written.
  const isUntrue = sample.ready?.reason === 'Healthy' || (sample.ready?.status === 'True' && !sample.canWrite);
  return [
    ...findings('truth', [
      trouble && isUntrue && `Ready is ${sample.ready?.status}/${sample.ready?.reason} while ${trouble}`,
    ]),
    ...missingCauses(expected, 'the status', sample.messages.join(' ')),
  ];
}

export function judgeEnding({ isHealthy, isGuarded, unlisted, kept, lost, alerts }: Ending): readonly Finding[] {
  return findings('repair', [
    !isHealthy && 'the store is not healthy',
    !isGuarded && 'the disruption guard is not active',
    unlisted === undefined && 'no leader lists the voters',
    ...(unlisted ?? []).map((pod) => `${pod} is not a voter`),
    kept.length === 0 && 'no write was read back',
    lost.length > 0 && `${unsafeMark}${lost.length} acknowledged writes are lost`,
    ...alerts.map(({ name }) => `${name} still fires`),
  ]);
}

function judgeAlerts(expected: Expectation, { alerts, samples }: Evidence): readonly Finding[] {
  const canWrite = samples.every((sample) => sample.canWrite);
  const falsePages = alerts.filter(({ severity }) => severity === 'critical' && canWrite);
  const alarms = alerts.filter(({ name, severity }) => severity === 'critical' || name === 'RaftClusterStalled');
  return findings('alert', [
    ...alarms.map(({ name }) => expected.isRoutine === true && `${name} fires for a routine operation`),
    !alerts.some(({ name }) => expected.alerts.includes(name)) && `${expected.alerts.join(' or ')} does not fire`,
    ...falsePages.map(({ name }) => `${name} is critical, and fires while clients can write`),
  ]);
}

function judgeScreens(expected: Expectation, evidence: Evidence): readonly Finding[] {
  const { screens, samples, unlisted, isRolloutPending } = evidence;
  const trouble = troubleOf(
    expected,
    samples.some(({ canWrite }) => canWrite),
    unlisted,
  );
  const titled = [
    { title: 'status NAME', ...screens.raftCluster },
    { title: 'status sts/NAME', ...screens.statefulSet },
  ];
  return [
    ...missingCauses(expected, 'status NAME', unwrapped(screens.raftCluster.text)),
    ...missingCauses({ cause: expected.directCause ?? [] }, 'status sts/NAME', unwrapped(screens.statefulSet.text)),
    ...titled.flatMap(({ title, text, code }) => [
      ...missingCauses({ cause: expected.pluginCause ?? [] }, title, unwrapped(text)),
      ...findings('truth', [
        trouble && (code === 0 || /^\S+: Healthy/m.test(text)) && `${title} is healthy while ${trouble}`,
      ]),
      ...findings('screen', [
        rowsOf(text) > TERMINAL.rows && `${title} needs ${rowsOf(text)} rows`,
        unwrapped(text).includes('guard lift') && !isRolloutPending && `${title} offers guard lift, but nothing waits`,
      ]),
    ]),
  ];
}

function troubleOf(
  { disablesVoter, losesMessages }: Expectation,
  canWrite: boolean,
  unlisted: readonly string[],
): string | false {
  if (!canWrite) return 'new clients cannot write';
  if (losesMessages) return 'a copy lacks messages';
  return (disablesVoter || unlisted.length > 0) && 'a voter is outside the cluster';
}

function missingCauses({ cause }: Pick<Expectation, 'cause'>, source: string, text: string): readonly Finding[] {
  return findings(
    'cause',
    cause.map((pattern) => !pattern.test(text) && `${source} does not match ${String(pattern)}`),
  );
}

/** A terminal wraps longer lines. */
function rowsOf(text: string): number {
  const lines = text.trimEnd().split('\n');
  return lines.reduce((rows, { length }) => rows + Math.max(1, Math.ceil(length / TERMINAL.columns)), 0);
}

function unwrapped(text: string): string {
  return text.replaceAll(/\s+/g, ' ');
}

function findings(check: Finding['check'], texts: readonly (string | false)[]): readonly Finding[] {
  return texts.flatMap((text) => (text === false ? [] : { check, text }));
}
