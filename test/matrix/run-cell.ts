import { recordEnd } from '../twins/record.ts';
import type { Alerts } from './alerts.ts';
import type { Cell } from './cells/cell.ts';
import { type Ending, type Evidence, type Finding, judgeDiagnosis, judgeEnding, judgeSample } from './judge.ts';
import { observe, sampleOf } from './observe.ts';
import { repair } from './repair.ts';
import type { Subject } from './subject.ts';

/** Seconds that the operator has to notice a failure: an election, a few polls, and several crashes in a row. */
const DETECTION = 45;
/** Seconds of writes before the failure, and after the repair. */
const LEAD = 5;

export interface CellResult {
  readonly evidence: Evidence;
  readonly findings: readonly Finding[];
  /** What the user did. Absent if the repair was skipped. */
  readonly steps?: readonly string[];
}

export interface CellOptions {
  readonly alerts: Alerts;
  readonly repairs: boolean;
  /** Called while the failure is still present. */
  readonly onDiagnosis: (evidence: Evidence) => Promise<void>;
}

/** Breaks a healthy store, judges what the product says, and follows its advice. Throws if the cell cannot be set up. */
export async function runCell(subject: Subject, cell: Cell, options: CellOptions): Promise<CellResult> {
  const { cluster, timeline, twin } = subject;
  try {
    if (cell.installs !== true) {
      await twin.start();
      await subject.require('a healthy store', () => timeline.now >= LEAD && subject.isHealthy);
    }
    timeline.note('TEST', cell.name);
    await cell.fail(subject);
    if (!cell.canWrite) await subject.require('writes to fail', () => !twin.client.isServing);
    const evidence = await diagnose(subject, cell, options.alerts);
    await subject.during(options.onDiagnosis(evidence));
    if (evidence.samples.every(({ canWrite }) => canWrite !== cell.canWrite))
      throw new Error(
        `writes ${cell.canWrite ? 'fail' : 'succeed'}, so this is not the failure that the cell describes`,
      );
    const findings = judgeDiagnosis(cell, evidence);
    if (!options.repairs) return { evidence, findings };
    const { steps, findings: ofAdvice } = await repair(subject, cell, evidence);
    const ofEnding = judgeEnding(await endingOf(subject, options.alerts));
    const remaining = ((await cell.remains?.(subject)) ?? []).map((text) => ({ check: 'repair', text }) as const);
    return { evidence, steps, findings: [...findings, ...ofAdvice, ...ofEnding, ...remaining] };
  } finally {
    await recordEnd(cluster, twin, timeline);
    await twin.remove();
  }
}

/** A correct diagnosis counts at any time, and a wrong one only once the detection time has passed. */
async function diagnose(subject: Subject, cell: Cell, alerts: Alerts): Promise<Evidence> {
  const { timeline } = subject;
  const due = timeline.now + (cell.detection ?? DETECTION);
  const looksRight = () => judgeSample(cell, sampleOf(subject), []).length === 0;
  for (;;) {
    await subject.wait(due - timeline.now, looksRight);
    const isDue = timeline.now >= due;
    const evidence = await observe(subject, alerts);
    if (isDue || judgeDiagnosis(cell, evidence).length === 0) return evidence;
  }
}

async function endingOf(subject: Subject, alerts: Alerts): Promise<Ending> {
  const { client, namespace } = subject.twin;
  // A new voter may be promoted a little after the status is Healthy.
  if (subject.isHealthy) await subject.wait(DETECTION, async () => (await subject.unlisted())?.length === 0);
  await subject.wait(LEAD, () => false);
  return {
    isHealthy: subject.isHealthy,
    isGuarded: subject.condition('DisruptionGuarded')?.status === 'True',
    unlisted: await subject.unlisted(),
    alerts: await alerts.firing(namespace, [await alerts.scrape(namespace)]),
    ...(await client.finish()),
  };
}
