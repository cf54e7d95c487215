/** Whitespace, separators and comments. */
const gap = /[\s,;:=]+|(?:#|\/\/).*/y;
/** Unlike a key, a bare value may contain colons, as in `0.0.0.0:4222`. */
const keyToken = /[{}[\]]|"(?:[^"\\]|\\.)*"|'[^']*'|[^\s,;{}[\]:=]+/y;
const valueToken = /[{}[\]]|"(?:[^"\\]|\\.)*"|'[^']*'|[^\s,;{}[\]]+/y;

/**
 * The settings of a NATS configuration file at its top level and one block below, by lower-case path such as
 * `tls.cert_file`. A block has the value `{`. Variables and `include` are not resolved. The result may hold passwords.
 */
export function settingsIn(text: string): ReadonlyMap<string, string> {
  const settings = new Map<string, string>();
  /** The keys of the open blocks, and `[` for an open list. */
  const open: string[] = [];
  let key: string | undefined;
  for (let position = 0; position < text.length;) {
    const isValue = key !== undefined || open.at(-1) === '[';
    const skipped = matchAt(gap, text, position);
    const token = skipped ?? matchAt(isValue ? valueToken : keyToken, text, position) ?? text.slice(position);
    position += token.length;
    if (skipped !== undefined) continue;
    const word = unquoted(token);
    if (key !== undefined && open.length <= 1) settings.set([...open, key].join('.'), word);
    if (token === '[') open.push('[');
    // The whole file may be one block, as in JSON.
    else if (token === '{' && isValue) open.push(key ?? '');
    else if (token === '}' || token === ']') open.pop();
    key = isValue || /^[{}[\]]$/.test(token) ? undefined : word.toLowerCase();
  }
  return settings;
}

export function unquoted(text: string): string {
  return text.replace(/^(["'])(.*)\1$/s, '$2');
}

function matchAt(pattern: RegExp, text: string, position: number): string | undefined {
  pattern.lastIndex = position;
  return pattern.exec(text)?.[0];
}
