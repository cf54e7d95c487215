import { trimmed } from '../../api/advice/finding.ts';
import type { Message } from '../../api/advice/message.ts';
import { sentences, text } from '../../api/advice/text.ts';
import { describeTolerances } from '../../api/failure-domains.ts';
import { formatDuration } from '../../page/time.ts';
import { parseTime } from '../../ports/wall-time.ts';
import { summaryOf } from './data.ts';
import { spreadingFindings } from '../diagnosis/failure-domains.ts';
import { noteOf } from '../diagnosis/findings.ts';
import { fullTable } from './member-table.ts';
import type { Report } from '../diagnosis/report.ts';
import { table } from '../io/terminal.ts';
import type { Line } from '../io/terminal.ts';

/** Renders a whole report as text, verdict first. `now` is wall time in milliseconds. */
export function reportText(report: Report, now: number): readonly Line[] {
  const { findings, preview } = report;
  return paragraphs([
    [
      headline(report, summaryOf(report)),
      ...countLines(report),
      ...operationLines(report),
      ...deletionGuardLine(report),
    ],
    fullTable(report),
    findings.map((finding) => sentences(noteOf(finding), finding.noStep)),
    guardProblem(report),
    spreadingLines(report),
    removalTable(report, now),
    preview ? [{ text: preview.summary, tone: preview.verdict }, ...preview.notes] : [],
  ]);
}

/** Puts an empty line between those that are not empty. */
export function paragraphs(all: readonly (readonly Line[])[]): readonly Line[] {
  return all.filter((lines) => lines.length > 0).flatMap((lines, index) => (index > 0 ? ['', ...lines] : lines));
}

export function headline({ namespace, name, verdict }: Report, summary: Message): Line {
  return [`${namespace}/${name}: `, { text: summary, tone: verdict }];
}

export function countLines(report: Report): readonly Line[] {
  const { voters, liveVoters, quorum, members } = report;
  if (voters === undefined) return [];
  const responding = members.filter(({ isVoter, state }) => isVoter && state === 'responding').length;
  const active = responding > 0 ? `responding ${responding}` : `live ${liveVoters ?? 'unknown'}`;
  return [`Voters ${voters}, ${active}, quorum ${quorum}`, describeTolerances(report) ?? []].flat();
}

function operationLines({ operation }: Report): readonly Line[] {
  if (!operation) return [];
  const { raftCluster, mode, isSuspended, scaleDownGuard, disruptionGuard: guard } = operation;
  const settings = [
    `mode ${mode}`,
    ...(isSuspended ? ['suspended'] : []),
    `scale-down guard ${scaleDownGuard}`,
    `disruption guard ${guard.state}`,
  ];
  return [`RaftCluster ${raftCluster}: ${settings.join(', ')}`];
}

function guardProblem({ operation }: Report): readonly Line[] {
  const { state = '', problem, waiting = [] } = operation?.disruptionGuard ?? {};
  return problem === undefined ? [] : [...waiting, [{ text: state, tone: 'findings' }, text`: ${problem}`]];
}

function spreadingLines(report: Report): readonly Line[] {
  return spreadingFindings(report).flatMap(({ state, steps }) => [trimmed(state), sentences(...steps)]);
}

function deletionGuardLine({ deletionGuard }: Report): readonly Line[] {
  if (!deletionGuard) return [];
  const { state, message } = deletionGuard;
  const shown = state === 'inactive' ? ({ text: state, tone: 'findings' } as const) : state;
  return [['Deletion guard ', shown, message === undefined ? '' : text`: ${message}`]];
}

export function removalTable({ removals = [] }: Report, now: number): readonly Line[] {
  if (removals.length === 0) return [];
  return table([
    ['REMOVAL', 'RESULT', 'AGE'],
    ...removals.map(({ member, pod, result, finishedAt }) => [
      pod ?? member,
      result,
      formatDuration(now - (parseTime(finishedAt) ?? now)),
    ]),
  ]);
}
