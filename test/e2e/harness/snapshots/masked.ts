/**
 * Replaces everything in `kubectl describe raft` that varies between runs with a placeholder: times, ages, UIDs,
 * resourceVersions, addresses, the namespace, terms, indexes, the leader, and the number of voters that confirmed a
 * removal. Events are omitted because their presence, order and count depend on timing. Member versions are omitted
 * because one snapshot serves several versions, and nodes and zones because it serves several placements.
 */
export function maskedDescription(text: string): string {
  const lines = text.replaceAll(/^Events:.*(\n[ \t]+.*)*\n*/gm, '').split('\n');
  return lines
    .filter((line) => !/^( {4}(Version|Node|Zone)| {2}(Node|Zone) Fault Tolerance): /.test(line))
    .map((line) => maskedField(maskedText(line)).trimEnd())
    .join('\n')
    .trim();
}

/** Masks a table by column, and realigns it. */
export function maskedTable(text: string): string {
  const [head = '', ...rows] = text.trimEnd().split('\n');
  const columns = [...head.matchAll(/\S+/g)].map(({ 0: name, index }) => ({ name, from: index }));
  const cells = rows.map((row) =>
    columns.map(({ name, from }, column) => {
      const cell = row.slice(from, columns[column + 1]?.from).trim();
      return cell === '' ? '' : (maskedColumns[name] ?? maskedText(cell));
    }),
  );
  const table = [columns.map(({ name }) => name), ...cells];
  const widths = columns.map((_, column) => Math.max(...table.map((row) => row[column]?.length ?? 0)));
  return table
    .map((row) =>
      row
        .map((cell, column) => cell.padEnd(widths[column] ?? 0))
        .join('   ')
        .trimEnd(),
    )
    .join('\n');
}

const maskedColumns: Readonly<Record<string, string>> = { LEADER: '<leader>', TERM: '<term>', AGE: '<age>' };

const maskedFields: ReadonlyMap<string, string> = new Map([
  ['Leader', '<leader>'],
  ['Term', '<term>'],
  ['Commit Index', '<index>'],
  ['Resource Version', '<version>'],
  ['Holder', '<holder>'],
]);

function maskedField(line: string): string {
  const [, indent = '', name = ''] = /^([\s-]*)([A-Z][\w ]*):\s+\S/.exec(line) ?? [];
  const mask = maskedFields.get(name);
  return mask === undefined ? line : `${indent}${name}:  ${mask}`;
}

const id = '[A-Za-z0-9][-\\w.]*-\\d+';

const masks: readonly (readonly [RegExp, string])[] = [
  [/\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z/g, '<time>'],
  [/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, '<uid>'],
  [/\b127(\.\d{1,3}){3}\b/g, '<address>'],
  [/\bscene-\d+\b/g, '<namespace>'],
  [/\bterm \d+/g, 'term <term>'],
  [/\bcommit index \d+/g, 'commit index <index>'],
  [/confirmed by \d+ of (\d+) voters/g, 'confirmed by <count> of $1 voters'],
  [new RegExp(`(?<=[Ll]eader )(?!any more)${id}`, 'g'), '<leader>'],
  [new RegExp(`(?<![-\\w.])(?!node )${id}(?= (leads|is the leader|claims to be the leader))`, 'g'), '<leader>'],
];

function maskedText(text: string): string {
  return masks.reduce((masked, [what, name]) => masked.replaceAll(what, name), text);
}
