import { fromCondaForge } from '../build/conda-forge.ts';
import type { Download } from '../build/conda-forge.ts';
import { type Binaries, buildControlPlane, inFolder, isBuilt, missingIn, PROGRAMS, READY_BINARIES } from './build.ts';
import { emulatedVersions, newestPrebuilt, prebuiltReleases, supportedVersions } from './versions.ts';

type Log = (line: string) => void;

/** `make e2e KUBERNETES=1.35`, or `oldest`. */
export const requestedVersion = process.env['KUBERNETES'] || 'newest';

export interface Selection {
  readonly binaries: Binaries;
  /** The version that the server is or emulates. Not set for `newest` and `any`. */
  readonly minor?: string;
  /** Set if the binaries are of a newer version, which emulates this one. */
  readonly emulatedVersion?: string;
}

/**
 * The control plane for `version`:
 *
 * - `newest`: built from source.
 * - `any`: whatever starts soonest.
 * - `1.33`: the real release if conda-forge has it, else an emulation. Throws if neither is possible.
 * - `oldest`: the oldest supported release, else the oldest version that can be emulated.
 */
export async function selectControlPlane(version: string, log: Log): Promise<Selection> {
  if (version === 'newest') return { binaries: await buildControlPlane(log) };
  if (version === 'any') return { binaries: await soonest(log) };
  const minor = version === 'oldest' ? supportedVersions[0] : version;
  if (!supportedVersions.some((supported) => supported === minor))
    throw new RangeError(`Kubernetes ${version} is unknown. Use one of: ${supportedVersions.join(', ')}, oldest.`);
  const real = await realRelease(minor, log);
  if ('folder' in real) return { binaries: inFolder(real.folder), minor };
  const emulatedVersion = version === 'oldest' ? emulatedVersions[0] : emulatedVersions.find((each) => each === minor);
  if (emulatedVersion === undefined) throw new Error(`Kubernetes ${minor} is too old to emulate, and ${real.missing}`);
  if (minor in prebuiltReleases)
    log(`the real Kubernetes ${minor} is skipped: ${real.missing}. Emulating ${emulatedVersion} instead.`);
  return { binaries: await buildControlPlane(log), minor: emulatedVersion, emulatedVersion };
}

/** The real binaries of a minor version. conda-forge's etcd is old, but every one of these API servers supports it. */
export async function realRelease(minor: string, log: Log): Promise<Download> {
  const release = prebuiltReleases[minor];
  if (release === undefined) return { missing: `conda-forge has no Kubernetes ${minor}` };
  const packages = [`kubernetes-server=${release}`, `kubernetes-client=${release}`, 'etcd=3.4.16'];
  return fromCondaForge({ title: `Kubernetes ${release}`, packages, programs: PROGRAMS }, log);
}

async function soonest(log: Log): Promise<Binaries> {
  if (process.env[READY_BINARIES]) return buildControlPlane(log);
  const assets = process.env['KUBEBUILDER_ASSETS'];
  if (assets) {
    const missing = missingIn(assets);
    if (missing.length === 0) return inFolder(assets);
    // setup-envtest ships no kube-controller-manager, and without it a StatefulSet gets no pods.
    log(`ignoring KUBEBUILDER_ASSETS: ${assets} has no ${missing.join(', ')}. Add what is missing to use it.`);
  }
  if (await isBuilt()) return buildControlPlane(log);
  const real = await realRelease(newestPrebuilt, log);
  if ('folder' in real) return inFolder(real.folder);
  log(
    `no prebuilt Kubernetes: ${real.missing}. To skip the build, install micromamba, or set KUBEBUILDER_ASSETS to a ` +
      `folder with ${PROGRAMS.join(', ')}.`,
  );
  return buildControlPlane(log);
}
