import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';

import { stringify } from 'yaml';

import { selectControlPlane } from '../../test/testbed/control-plane/select.ts';
import { withLinks } from '../bundle/links.ts';

/** Kustomize requires relative paths. */
const OVERLAY = 'dist/install-manifest';

interface Release {
  readonly repository: string;
  readonly version: string;
  readonly filesUrl: string | undefined;
}

/** Writes all of `config/default` into one file, with the image and the links of this release. */
export async function writeInstallManifest(file: string, { repository, version, filesUrl }: Release): Promise<void> {
  const { kubectl } = (await selectControlPlane('any', console.error)).binaries;
  const images = [{ name: 'raftcluster-operator', newName: repository, newTag: version }];
  mkdirSync(OVERLAY, { recursive: true });
  writeFileSync(`${OVERLAY}/kustomization.yaml`, stringify({ resources: ['../../config/default'], images }));
  const objects = execFileSync(kubectl, ['kustomize', OVERLAY], { maxBuffer: 1e7, encoding: 'utf8' });
  writeFileSync(file, withLinks(objects, filesUrl));
  rmSync(OVERLAY, { recursive: true });
}
