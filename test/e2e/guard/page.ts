import { followPage } from '../harness/users/follow-page.ts';
import type { SceneBed } from '../harness/scene-bed.ts';

type Section = 'Enable the guard' | 'Scale down in steps' | 'Hibernate' | 'Resume' | 'Uninstall the guard';

/** Runs the commands in a section of the guide, with the example's namespace and replica count replaced. */
export async function follow(
  bed: SceneBed,
  section: Section,
  { namespace = 'store', step = 4 }: { readonly namespace?: string; readonly step?: number } = {},
): Promise<void> {
  await followPage(bed, 'docs/guides/scale-down-guard.md', section, (script) =>
    script.replaceAll(/(namespace |-n )store\b/g, `$1${namespace}`).replaceAll(/=4\b/g, `=${step}`),
  );
}
