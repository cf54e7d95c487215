/** What `status` prints for a store that needs attention: the cause, the members and one next step, on one screen. */
import { mapWords, stepsIn } from '../../api/advice/message.ts';
import type { Message } from '../../api/advice/message.ts';
import { withPaths } from '../../api/links.ts';
import { beginningsOf } from '../io/layout.ts';
import type { Line } from '../io/terminal.ts';
import { lastResort } from '../diagnosis/all-findings.ts';
import { adviceOf } from './advice.ts';
import { noteOf } from '../diagnosis/findings.ts';
import { briefTable } from './member-table.ts';
import type { Report } from '../diagnosis/report.ts';
import { countLines, headline, paragraphs, removalTable, reportText } from './text.ts';

/** Whether these lines fit on what is left of the screen. */
type Fits = (lines: readonly Line[]) => boolean;

interface Screen {
  readonly headline: Line;
  readonly causes: readonly Message[];
  readonly counts: readonly Line[];
  readonly members: readonly Line[];
  readonly remarks: readonly Message[];
  readonly removals: readonly Line[];
  readonly noStep: string | undefined;
  readonly step: Message | undefined;
  /** What only -o wide shows. */
  readonly omitted: string | undefined;
}

/** What is left out is in `reportText`. `now` is wall time in milliseconds. */
export function screenText(report: Report, now: number, fits: Fits): readonly Line[] {
  const hasProblem = report.verdict !== 'healthy' || report.operation?.disruptionGuard.problem !== undefined;
  if (!hasProblem || report.preview) return reportText(report, now);
  const advice = adviceOf(report);
  const table = briefTable(report);
  const [counts, ...tolerances] = countLines(report);
  const linked: Screen = {
    headline: headline(report, report.summary),
    causes: advice.causes,
    counts: counts === undefined ? [] : [counts],
    members: table.lines,
    remarks: [],
    removals: [],
    noStep: advice.step === undefined ? advice.noStep : undefined,
    step: advice.step,
    omitted: advice.hasLaterSteps ? 'the next steps' : 'the full report',
  };
  const short = withoutUrls(linked);
  // A repair and its warnings matter more than the table.
  const isRepair = stepsIn(advice.step ?? '').some(
    ({ risk, command }) => risk !== 'Reads' || command.kind === 'PrintManifest',
  );
  const essential = [linked, short, ...(isRepair ? [{ ...short, members: [] }] : [])].find((each) =>
    fits(linesOf(each)),
  );
  // What is cut off may be a condition for the step, so a harmless one takes its place.
  if (!essential) {
    const look = lastResort(report);
    return linesOf(clipped({ ...short, step: look && noteOf(look) }, fits));
  }

  let screen = essential;
  let isComplete = advice.isComplete && table.isComplete && essential.members === table.lines;
  /** Adds the first of these forms that fits. */
  const add = (...forms: readonly Partial<Screen>[]): void => {
    const form = forms.find((each) => fits(linesOf({ ...screen, ...each })));
    screen = { ...screen, ...form };
    isComplete &&= form === forms[0];
  };
  for (const cause of advice.otherCauses)
    add(...beginningsOf(cause).map((text) => ({ causes: [...screen.causes, text] })));
  add({ noStep: advice.noStep });
  for (const remark of advice.remarks) add({ remarks: [...screen.remarks, remark] });
  add({ counts: [...screen.counts, ...tolerances] });
  add({ removals: removalTable(report, now) });
  return linesOf(isComplete ? { ...screen, omitted: undefined } : screen);
}

function linesOf(screen: Screen): readonly Line[] {
  const { causes, counts, members, remarks, removals, noStep, step, omitted } = screen;
  const top = causes.length > 0 ? [[screen.headline, ...causes], counts] : [[screen.headline, ...counts]];
  const last = [noStep, step, omitted && `For ${omitted}, add -o wide.`].filter((line) => line !== undefined);
  return paragraphs([...top, members, remarks, removals, last]);
}

/** A URL takes up to two more rows than its path. */
function withoutUrls(screen: Screen): Screen {
  const shortened = (message: Message) => mapWords(message, withPaths);
  return { ...screen, causes: screen.causes.map(shortened), step: screen.step && shortened(screen.step) };
}

/** Drops sentences from the end of the causes, until the rest fits. */
function clipped(screen: Screen, fits: Fits): Screen {
  const { causes } = screen;
  const forms = causes
    .map((cause, index) => beginningsOf(cause).map((text) => [...causes.slice(0, index), text]))
    .toReversed()
    .flat();
  return { ...screen, causes: forms.find((form) => fits(linesOf({ ...screen, causes: form }))) ?? [] };
}
