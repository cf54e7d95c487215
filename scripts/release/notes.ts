/**
 * What CHANGELOG.md says of a version, without its heading. Before it has one, `orUnreleased` takes what is unreleased: to
 * look at a release before it is one.
 */
export function notesOf(changelog: string, version: string, orUnreleased: boolean): string {
  const sections = changelog.split(/^## /m).slice(1);
  const section = (name: string) => sections.find((text) => text.startsWith(`[${name}]`));
  const found = section(version) ?? (orUnreleased ? section('Unreleased') : undefined);
  const notes = found?.slice(found.indexOf('\n')).trim();
  if (!notes) throw new Error(`CHANGELOG.md has no entries under “## [${version}]”`);
  return `${notes}\n`;
}
