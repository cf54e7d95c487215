import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';

import type { RunFolder } from '../testbed/run-folder.ts';
import type { Pod } from './cluster-view.ts';
import type { Template } from './history.ts';

const SCRIPTS = { crashing: 'exit 1', hanging: 'exec sleep 86400' } as const;

/** The image that a template runs in place of this one. */
export function imageFor(image: string, template: Template): string {
  return template in SCRIPTS ? `${image.replace(/:.*/, '')}:${template}` : image;
}

export function hasCrashingImage({ spec }: Pod): boolean {
  return spec?.containers.some(({ image }) => image === imageFor(image, 'crashing')) === true;
}

/** For each image, one whose server exits at once and one whose server never listens. */
export function brokenImages(images: Readonly<Record<string, string>>, run: RunFolder): Record<string, string> {
  const broken: Record<string, string> = {};
  for (const [image, executable] of Object.entries(images)) {
    for (const template of ['crashing', 'hanging'] as const) {
      const file = join(run.folder(template), basename(executable));
      writeFileSync(file, `#!/bin/sh\n${SCRIPTS[template]}\n`, { mode: 0o700 });
      broken[imageFor(image, template)] = file;
    }
  }
  return broken;
}
