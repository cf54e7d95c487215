/** The fields of one object or list item, by the names that `kubectl describe` gives them. */
export type Fields = Readonly<Record<string, string>>;

/** The part of `kubectl describe raft` that the operator writes. */
export interface Described {
  readonly name: string;
  readonly generation: string;
  /** Status fields with a plain value. */
  readonly scalars: Fields;
  /** Status fields that hold a list or an object. An object is a list of one. */
  readonly lists: ReadonlyMap<string, readonly Fields[]>;
}

/** Parses the output of `kubectl describe raft`, which may cover several RaftClusters. */
export function parseDescribe(text: string): readonly Described[] {
  return text.split(/^(?=Name: )/m).map((object) => {
    const status = object.split(/^Status:\n/m)[1] ?? '';
    const scalars: Record<string, string> = {};
    const lists = new Map<string, readonly Fields[]>();
    for (const block of status.trimEnd().split(/\n(?= {2}\S)/)) {
      const [head = '', ...body] = block.split('\n');
      const [key, value] = parseField(head);
      if (value === '') lists.set(key, parseItems(body));
      else scalars[key] = [value, ...body].join('\n');
    }
    const [name = '', generation = ''] = [/^Name: +(.*)/, /^ {2}Generation: +(.*)/m].map((at) => at.exec(object)?.[1]);
    return { name, generation, scalars, lists };
  });
}

/** kubectl prints no separator between list items, but it sorts their fields: an item ends where the order restarts. */
function parseItems(lines: readonly string[]): readonly Fields[] {
  const items: Record<string, string>[] = [];
  let previous = '';
  for (const line of lines) {
    const [key, value] = parseField(line);
    const isNested = line.startsWith('     ');
    if (items.length === 0 || (!isNested && key <= previous)) items.push({});
    Object.assign(items.at(-1) ?? {}, { [isNested ? `${previous} ${key}` : key]: value });
    if (!isNested) previous = key;
  }
  return items;
}

/** An item of a list of strings has no key. */
function parseField(line: string): readonly [string, string] {
  const [, key = '', value = ''] = /^\s*(?:([A-Z][\w ]*):)?\s*(.*)$/.exec(line) ?? [];
  return [key, value];
}
