import { fromCondaForge } from '../build/conda-forge.ts';
import type { Download } from '../build/conda-forge.ts';
import { type Binaries, buildControlPlane, inFolder, isBuilt, missingIn, PROGRAMS, READY_BINARIES } from './build.ts';
import { emulatedVersions, newestPrebuilt, prebuiltReleases, supportedVersions } from './versions.ts';

type Say = (line: string) => void;

export interface Selection {
  readonly binaries: Binaries;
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
export async function selectControlPlane(version: string, say: Say): Promise<Selection> {
  if (version === 'newest') return { binaries: await buildControlPlane(say) };
  if (version === 'any') return { binaries: await soonest(say) };
  const minor = version === 'oldest' ? supportedVersions[0] : version;
  if (!supportedVersions.some((supported) => supported === minor))
    throw new RangeError(`Kubernetes ${version} is unknown. Use one of: ${supportedVersions.join(', ')}, oldest.`);
  const real = await realRelease(minor, say);
  if ('folder' in real) return { binaries: inFolder(real.folder) };
  const emulatedVersion = version === 'oldest' ? emulatedVersions[0] : emulatedVersions.find((each) => each === minor);
  if (emulatedVersion === undefined) throw new Error(`Kubernetes ${minor} is too old to emulate, and ${real.missing}`);
  if (minor in prebuiltReleases)
    say(`the real Kubernetes ${minor} is skipped: ${real.missing}. Emulating ${emulatedVersion} instead.`);
  return { binaries: await buildControlPlane(say), emulatedVersion };
}

/** The real binaries of a minor version. conda-forge's etcd is old, but every one of these API servers supports it. */
export async function realRelease(minor: string, say: Say): Promise<Download> {
  const release = prebuiltReleases[minor];
  if (release === undefined) return { missing: `conda-forge has no Kubernetes ${minor}` };
  const packages = [`kubernetes-server=${release}`, `kubernetes-client=${release}`, 'etcd=3.4.16'];
  return fromCondaForge({ title: `Kubernetes ${release}`, packages, programs: PROGRAMS }, say);
}

async function soonest(say: Say): Promise<Binaries> {
  if (process.env[READY_BINARIES]) return buildControlPlane(say);
  const assets = process.env['KUBEBUILDER_ASSETS'];
  if (assets) {
    const missing = missingIn(assets);
    if (missing.length === 0) return inFolder(assets);
    // setup-envtest ships no kube-controller-manager, and without it a StatefulSet gets no pods.
    say(`ignoring KUBEBUILDER_ASSETS: ${assets} has no ${missing.join(', ')}. Add what is missing to use it.`);
  }
  if (await isBuilt()) return buildControlPlane(say);
  const real = await realRelease(newestPrebuilt, say);
  if ('folder' in real) return inFolder(real.folder);
  say(
    `no prebuilt Kubernetes: ${real.missing}. To skip the build, install micromamba, or set KUBEBUILDER_ASSETS to a ` +
      `folder with ${PROGRAMS.join(', ')}.`,
  );
  return buildControlPlane(say);
}
