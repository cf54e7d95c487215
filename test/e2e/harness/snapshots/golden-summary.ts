import { parseDescribe } from './golden-describe.ts';
import type { Described, Fields } from './golden-describe.ts';

/**
 * Wording that most snapshots share, and its short form. It is matched exactly and its values are kept, so it is still
 * checked everywhere. When you reword one of these messages, change it here and the summaries stay as they are.
 */
const abbreviations: readonly (readonly [RegExp, string])[] = [
  [/(\d+) of (\d+) voters are live \(quorum: (\d+)\)\./g, '<live $1/$2, quorum $3>'],
  [/ <leader> is the leader\./g, ' <leader>'],
  [/Pod is desired by StatefulSet (\S+) \((ordinals? [^)]+)\)\./g, '<$1 $2>'],
  [
    /absent from the configuration committed by leader <leader> in term <term> \(commit index <index>\), and confirmed by <count> of (\d+) voters/g,
    '<absent, $1 voters>',
  ],
];

/** Conditions that a summary leaves out while they read exactly like this. Change a reworded one here too. */
const normalConditions: Readonly<Record<string, string>> = {
  MembersInSync: 'True InSync: No member is waiting to be removed, and every clustered pod is a member.',
  ScaleDownSafe: 'True ScaleDownPossible: Every StatefulSet can be scaled down by one pod safely.',
  RemovalBlocked: 'False NotBlocked: No removal is blocked by a safety check.',
};

/** Status fields that the table row already shows. */
const inRow: ReadonlySet<string> = new Set(['Fault Tolerance', 'Leader', 'Live Voters', 'Term', 'Voters']);

/** Fields that are everywhere, and whose value is masked. */
const alwaysMasked = /^(Last Transition Time|Since|Started At|Finished At|UID|Leader Pod UID)$/;

/** Reduces the masked output of `kubectl get raft -o wide` and `kubectl describe raft` to a few lines. */
export function summarizeSnapshot(table: string, description: string): string {
  const rows = parseTable(table);
  const lines = parseDescribe(description).flatMap((object) => {
    const { conditions, members, others } = splitLists(object);
    const row = rows.find(({ NAME }) => NAME === object.name) ?? {};
    return [
      rowLine(object, row, conditions),
      ...conditionLines(object, conditions),
      ...memberLines(members),
      ...others.flatMap(([key, items]) => items.map((item) => `${key}: ${inline(item)}`)),
    ].map((line, index) => (index === 0 ? line : `  ${line}`));
  });
  return abbreviations.reduce((text, [long, short]) => text.replaceAll(long, short), lines.join('\n'));
}

function splitLists({ lists }: Described) {
  return {
    conditions: lists.get('Conditions') ?? [],
    members: lists.get('Members') ?? [],
    others: [...lists].filter(([key]) => key !== 'Conditions' && key !== 'Members'),
  };
}

function rowLine({ name, generation, scalars }: Described, row: Fields, conditions: readonly Fields[]): string {
  const { NAME: _name, AGE: _age, MESSAGE: message = '', ...columns } = row;
  const ready = conditions.find(({ Type }) => Type === 'Ready');
  const cells = Object.entries(columns).flatMap(([column, cell]) => (cell === '' ? [] : `${column}=${cell}`));
  if (message !== (ready?.['Message'] ?? '')) cells.push(`MESSAGE=${message}`);
  const rest = Object.entries(scalars).filter(([key]) => !inRow.has(key));
  return `${name} ${cells.join(' ')} ${inline(withoutCurrent(Object.fromEntries(rest), generation))}`.trimEnd();
}

function conditionLines({ generation }: Described, conditions: readonly Fields[]): readonly string[] {
  const missing = Object.keys(normalConditions).filter((type) => !conditions.some(({ Type }) => Type === type));
  const abnormal = conditions.flatMap(({ Type = '', Status, Reason, Message, ...rest }) => {
    const text = `${Reason}: ${Message} ${inline(withoutCurrent(rest, generation))}`.trimEnd();
    return normalConditions[Type] === `${Status} ${text}` ? [] : [{ name: `${Type}=${Status}`, text }];
  });
  return [...grouped(abnormal), ...missing.map((type) => `${type} is missing`)];
}

function memberLines(members: readonly Fields[]): readonly string[] {
  return grouped(
    members.map(({ Id = '', Suffrage, Live, Verdict, Reason, Message, ...rest }) => {
      const { 'Stateful Set': set, Ordinal: ordinal, ...others } = rest;
      const details = inline(Id === `${set}-${ordinal}` ? others : rest);
      const state = `${Suffrage} live=${Live} ${Verdict} ${Reason}`;
      return { name: Id, text: `${state}: ${Message} ${details}`.trimEnd() };
    }),
  );
}

/** One line for all names that have the same text. */
function grouped(entries: readonly { readonly name: string; readonly text: string }[]): readonly string[] {
  const byText = Map.groupBy(entries, ({ text }) => text);
  return Array.from(byText, ([text, same]) => `${same.map(({ name }) => name).join(', ')} ${text}`);
}

/** The observed generation is worth a mention only if it lags. */
function withoutCurrent(fields: Fields, generation: string): Fields {
  const { 'Observed Generation': observed, ...rest } = fields;
  return observed === generation ? rest : { ...rest, 'Observed Generation': observed ?? 'none' };
}

/** `key=value; key=value` */
function inline(fields: Fields): string {
  return Object.entries(fields)
    .filter(([key, value]) => value !== '' && !alwaysMasked.test(key))
    .map(([key, value]) => (key === '' ? value : `${key.replaceAll(' ', '')}=${value}`))
    .join('; ');
}

function parseTable(table: string): readonly Fields[] {
  const [head = '', ...rows] = table.split('\n');
  const columns = [...head.matchAll(/\S+/g)];
  return rows.map((row) =>
    Object.fromEntries(
      columns.map(({ 0: name, index }, at) => [name, row.slice(index, columns[at + 1]?.index).trim()]),
    ),
  );
}
