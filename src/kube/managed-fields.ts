/** A quote within a string has a backslash before it: this is a key, wherever it stands. */
const opening = ',"managedFields":[';
const [quote, backslash, open, close] = [0x22, 0x5c, 0x5b, 0x5d];

/**
 * An object in JSON, as the API server writes it, without the list of who manages which field; a text in which none is found stays
 * as it is. That list is a third of a RaftCluster and takes longer to parse than the rest: its keys hold the names of members, so
 * V8 makes hidden classes for each anew.
 */
export function withoutManagedFields(json: string): string {
  const start = json.indexOf(opening);
  if (start === -1) return json;
  let depth = 1;
  let isInString = false;
  for (let at = start + opening.length; at < json.length; at++) {
    const code = json.charCodeAt(at);
    if (code === quote) isInString = !isInString;
    else if (code === backslash) at++;
    else if (isInString) continue;
    else if (code === open) depth++;
    else if (code === close && --depth === 0) return json.slice(0, start) + json.slice(at + 1);
  }
  return json;
}
