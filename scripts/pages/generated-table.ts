/** Replaces the one generated table of a hand-written page. */
export function withTable(page: string, heading: readonly string[], rows: readonly (readonly string[])[]): string {
  return withGenerated(page, tableOf(heading, rows));
}

/** Replaces everything between the two marker comments of a hand-written page. */
export function withGenerated(page: string, text: string): string {
  const [, before, after] = /^(.*<!-- Generated from [^\n]*-->\n).*?(<!-- end -->.*)$/s.exec(page) ?? [];
  if (before === undefined) throw new Error(`no markers for ${text.split('\n')[0]}`);
  return `${before}\n${text}\n\n${after}`;
}

export function tableOf(heading: readonly string[], rows: readonly (readonly string[])[]): string {
  return [heading, heading.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}
