import { ok } from 'node:assert/strict';

import type { Bed } from '../../../testbed/bed.ts';
import { requestedVersion as requested } from '../../../testbed/control-plane/select.ts';
import { emulatedVersions, supportedVersions } from '../../../testbed/control-plane/versions.ts';

/** The server is, or emulates, the requested version. */
export async function expectKubernetesVersion(bed: Bed): Promise<void> {
  if (requested === 'newest') return;
  const { stdout } = await bed.kubectl(['get', '--raw', '/version']);
  const { minor, emulationMinor = minor } = JSON.parse(stdout) as Readonly<Record<string, string>>;
  const expected = requested === 'oldest' ? [supportedVersions[0], emulatedVersions[0]] : [requested];
  ok(expected.includes(`1.${emulationMinor}`), `requested Kubernetes ${requested}, got ${stdout}`);
}
