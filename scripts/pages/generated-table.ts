/** Replaces the one generated table of a hand-written page: everything between its two marker comments. */
export function withTable(page: string, heading: readonly string[], rows: readonly (readonly string[])[]): string {
  const [, before, after] = /^(.*<!-- Generated from [^\n]*-->\n).*?(<!-- end -->.*)$/s.exec(page) ?? [];
  if (before === undefined) throw new Error(`no markers for the table of ${heading.join(', ')}`);
  const lines = [heading, heading.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`);
  return `${before}\n${lines.join('\n')}\n\n${after}`;
}
