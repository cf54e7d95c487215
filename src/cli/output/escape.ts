/** Control characters, line separators, lone surrogates, and format characters such as those that reverse text. */
const unsafe = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu;

/** Text that a terminal shows as it is, on one line. */
export function escapeText(text: string): string {
  return text.replaceAll(unsafe, (character) => {
    const code = (character.codePointAt(0) ?? 0).toString(16);
    return code.length <= 2 ? `\\x${code.padStart(2, '0')}` : `\\u{${code}}`;
  });
}

/** Plain data with every string escaped. JSON and YAML would pass some of these characters, and `jq -r` restores all. */
export function escapeData(data: unknown): unknown {
  return JSON.parse(
    JSON.stringify(data, (_, value: unknown) => (typeof value === 'string' ? escapeText(value) : value)),
  );
}
