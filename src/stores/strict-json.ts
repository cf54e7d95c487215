/**
 * Reads `body` as JSON (RFC 8259) that says one thing only. Throws `SyntaxError` or `TypeError` for what is not UTF-8, not
 * JSON, or names a key of one object twice: parsers differ in which value they take, and no store writes such a thing.
 */
export function parseStrictJson(body: Uint8Array): unknown {
  const text = utf8.decode(body);
  const value: unknown = JSON.parse(text);
  if (countKeysInText(body) !== countParsedKeys(value)) throw new SyntaxError('A key appears twice');
  return value;
}

const utf8 = new TextDecoder('utf-8', { fatal: true });
const [colon, quote, backslash] = [0x3a, 0x22, 0x5c];

/** In JSON, outside of its strings, a colon follows a key and nothing else does. In UTF-8 no other character has these bytes. */
function countKeysInText(body: Uint8Array): number {
  let keys = 0;
  for (let at = 0; at < body.length; at++) {
    if (body[at] === colon) keys++;
    else if (body[at] === quote) at = endOfString(body, at);
  }
  return keys;
}

/** Where the string ends that begins at `start`: at the first quote that no backslash escapes. */
function endOfString(body: Uint8Array, start: number): number {
  let at = start + 1;
  while (at < body.length && body[at] !== quote) at += body[at] === backslash ? 2 : 1;
  return at;
}

/** `JSON.parse` keeps of each key one. Without recursion: how deep an answer is nested is not ours to say. */
function countParsedKeys(value: unknown): number {
  let keys = 0;
  const found = [value];
  const find = (one: unknown): void => {
    if (typeof one === 'object') found.push(one);
  };
  for (const each of found) {
    if (Array.isArray(each)) each.forEach(find);
    else if (isObject(each)) {
      // What JSON.parse makes inherits nothing that would be counted; a list of the keys would be made for each object.
      for (const key in each) {
        keys++;
        find(each[key]);
      }
    }
  }
  return keys;
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}
