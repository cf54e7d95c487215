/** `storage "raft" {` in HCL, or `"storage": { "raft": {` in JSON, where each object may also stand in a list. */
const raftBlock = /(?<![\w-])"?(?:storage|backend)"?[\s:=[{]+"?raft"?[\s:=[]*\{/g;

/** A string, a comment or any other character. */
const token = /"(?:[^"\\\n]|\\.)*"|(?:#|\/\/).*|\/\*[^]*?(?:\*\/|$)|[^]/g;

/** The `path` of each Raft storage block in a configuration of Vault or OpenBao. */
export function raftPathsIn(config: string): readonly string[] {
  const text = config.replaceAll(token, (found) => (/^(#|\/[/*])/.test(found) ? ' ' : found));
  return [...text.matchAll(raftBlock)].flatMap((start) => {
    const settings = ownSettings(text.slice(start.index + start[0].length));
    return /(?<![\w-])"?path"?\s*[:=]\s*"([^"]+)"/.exec(settings)?.[1] ?? [];
  });
}

/** The text up to the end of the block in which it starts, without nested blocks such as `retry_join`. */
function ownSettings(text: string): string {
  let depth = 0;
  let own = '';
  for (const [found] of text.matchAll(token)) {
    depth += Number(found === '{') - Number(found === '}');
    if (depth < 0) break;
    if (depth === 0) own += found;
  }
  return own;
}
