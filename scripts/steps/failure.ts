/** The first line of a failure report from Jest, the project's own checks, Node.js or Go. */
const FAILURE_START = /^\s*(?:●(?! Console$)|✗|--- FAIL|FAIL\b|\w*Error\b)/;
const MAX_EXCERPTS = 4;
const LINES_EACH = 5;

/** Short excerpts from the output of a failed step, for the summary at the end of the log. */
export function reasonIn(output: string): string {
  const lines = output.split('\n').filter((line) => line.trim() !== '');
  const starts = lines.flatMap((line, index) => (FAILURE_START.test(line) ? [index] : []));
  const distinct = starts.filter((index, at) => at === 0 || index - (starts[at - 1] ?? 0) >= LINES_EACH);
  const excerpts = distinct.length === 0 ? [Math.max(0, lines.length - LINES_EACH)] : distinct.slice(0, MAX_EXCERPTS);
  return excerpts.map((index) => lines.slice(index, index + LINES_EACH).join('\n')).join('\n');
}
