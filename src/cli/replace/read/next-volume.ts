/** Whether Kubernetes will give a recreated PVC a volume that fits. */
import { quantityToScalar } from '@kubernetes/client-node/dist/util.js';

import { matchesSelector } from '../../../controller/cache/labels.ts';
import type * as k8s from '../../../kube/models.ts';
import { persistentVolumes, storageClasses } from '../../../kube/resource.ts';
import { Forbidden } from '../../kube/api.ts';
import type { Api } from '../../kube/api.ts';

/** The evidence that the pod gets a fit volume. */
export type NextVolume =
  | { readonly kind: 'provisioned'; readonly provisioner: string }
  | { readonly kind: 'spare'; readonly volume: string }
  /** Only the old disk fits, once its static provisioner has erased it. */
  | { readonly kind: 'oldDisk'; readonly volume: string }
  /** The user has passed `--volume-fits`. */
  | { readonly kind: 'stated' }
  | { readonly kind: 'unchecked'; readonly cause: string };

interface Unfit {
  readonly kind: 'unfit';
  readonly problem: string;
}

export interface Succession {
  /** As the StatefulSet controller will create it. */
  readonly claim: k8s.ClaimTemplate;
  readonly oldClaim: k8s.PersistentVolumeClaim;
  readonly oldVolume: k8s.PersistentVolume | undefined;
  /** The spare volumes that the pod's other PVCs need. */
  readonly taken: readonly string[];
}

const templateGuide = 'docs/guides/replace-member.md#move-to-another-storage-class';
const noProvisioner = 'kubernetes.io/no-provisioner';

export async function readNextVolume(api: Api, succession: Succession): Promise<NextVolume | Unfit> {
  const { claim, oldClaim } = succession;
  const [before, after] = [requestOf(oldClaim), requestOf(claim)];
  if (quantityToScalar(before) > quantityToScalar(after))
    return unfit(
      `PVC ${oldClaim.metadata.name} has ${before}, but its volumeClaimTemplate gives a new one only ${after}. ` +
        `First raise the size in that template (docs/guides/replace-member.md#raise-the-size).`,
    );
  try {
    return await readSupply(api, succession);
  } catch (error) {
    if (error instanceof Forbidden) return { kind: 'unchecked', cause: error.message };
    throw error;
  }
}

/** Undefined selects the default class, and the empty name a volume without a class. */
export function classNameOf({ metadata, spec }: k8s.ClaimTemplate | k8s.PersistentVolume): string | undefined {
  return metadata?.annotations?.['volume.beta.kubernetes.io/storage-class'] ?? spec?.storageClassName;
}

async function readSupply(api: Api, succession: Succession): Promise<NextVolume | Unfit> {
  const { claim, oldClaim, taken } = succession;
  const classes = await api.list(storageClasses, {});
  const className = classNameOf(claim) ?? defaultAmong(classes) ?? '';
  const found = classes.find(({ metadata }) => metadata.name === className);
  // No provisioner serves a PVC that has a selector or names its volume.
  const isStatic = (claim.spec?.selector ?? claim.spec?.volumeName) !== undefined;
  if (found?.provisioner !== undefined && found.provisioner !== noProvisioner && !isStatic)
    return classNameOf(oldClaim) === className && reusesDirectories(found)
      ? unfit(
          `Storage class ${className} names its directories after the PVC, so the new volume may be the old ` +
            `directory with its data. First move to another class (${templateGuide}).`,
        )
      : { kind: 'provisioned', provisioner: found.provisioner };
  const spare = (await api.list(persistentVolumes, {})).find(
    (volume) => isFreeFor(claim, volume) && fits(volume, claim, className) && !taken.includes(volume.metadata.name),
  );
  if (spare) return { kind: 'spare', volume: spare.metadata.name };
  if (found || className === (classNameOf(oldClaim) ?? '')) return withoutSpare(succession, className, found);
  return unfit(
    className === ''
      ? `The volumeClaimTemplate of PVC ${oldClaim.metadata.name} names no storage class, and none applies by default. First name one (${templateGuide}).`
      : `Storage class ${className} does not exist, so the new PVC would stay Pending. First create it, or name another (${templateGuide}).`,
  );
}

function withoutSpare(
  { claim, oldClaim, oldVolume }: Succession,
  className: string,
  storageClass: k8s.StorageClass | undefined,
): NextVolume | Unfit {
  const provisioner = oldVolume?.metadata.annotations?.['pv.kubernetes.io/provisioned-by'];
  if (className === '' && provisioner !== undefined) return { kind: 'provisioned', provisioner };
  if (className === '' && !oldVolume)
    return { kind: 'unchecked', cause: 'The old PVC has no storage class, and no volume that can be read.' };
  const isErased = provisioner !== undefined && oldVolume?.spec?.persistentVolumeReclaimPolicy === 'Delete';
  if (storageClass?.provisioner === noProvisioner && isErased && fits(oldVolume, claim, className))
    return { kind: 'oldDisk', volume: oldVolume.metadata.name };
  const missing = storageClass || className === '' ? '' : `Storage class ${className} does not exist. `;
  return unfit(
    `${missing}No PersistentVolume is spare for PVC ${oldClaim.metadata.name}, so the pod would stay Pending. First add one.`,
  );
}

/** Of several defaults, Kubernetes takes the newest. */
function defaultAmong(classes: readonly k8s.StorageClass[]): string | undefined {
  const keys = ['storageclass.kubernetes.io/is-default-class', 'storageclass.beta.kubernetes.io/is-default-class'];
  return classes
    .map(({ metadata }) => metadata)
    .filter(({ annotations }) => keys.some((key) => annotations?.[key] === 'true'))
    .toSorted((a, b) => String(b.creationTimestamp).localeCompare(String(a.creationTimestamp)))[0]?.name;
}

/** local-path and nfs-subdir take a `pathPattern`, and the NFS and SMB CSI drivers a `subDir`. Only the volume's name is new. */
function reusesDirectories({ parameters = {} }: k8s.StorageClass): boolean {
  const pattern = parameters['pathPattern'] ?? parameters['subDir'] ?? '';
  return pattern !== '' && !/PVName|PVC\.UID|pv\.metadata\.name/.test(pattern);
}

function isFreeFor({ metadata: claim }: k8s.ClaimTemplate, { metadata, spec }: k8s.PersistentVolume): boolean {
  const reference = spec?.claimRef;
  if (metadata.deletionTimestamp !== undefined || reference?.uid !== undefined) return false;
  return !reference || (reference.name === claim?.name && reference.namespace === claim?.namespace);
}

/** The rules of the PersistentVolume controller. Only the scheduler knows whether the pod can run beside the volume. */
function fits(volume: k8s.PersistentVolume, claim: k8s.ClaimTemplate, className: string): boolean {
  const { metadata, spec = {} } = volume;
  const { accessModes = [], volumeMode = 'Filesystem', selector = {}, volumeName = metadata.name } = claim.spec ?? {};
  return (
    (classNameOf(volume) ?? '') === className &&
    volumeName === metadata.name &&
    quantityToScalar(spec.capacity?.['storage'] ?? '') >= quantityToScalar(requestOf(claim)) &&
    accessModes.every((mode) => spec.accessModes?.includes(mode)) &&
    (spec.volumeMode ?? 'Filesystem') === volumeMode &&
    matchesSelector(selector, new Map(Object.entries(metadata.labels ?? {})))
  );
}

export function requestOf({ spec }: k8s.ClaimTemplate): string {
  return spec?.resources?.requests?.['storage'] ?? '';
}

function unfit(problem: string): Unfit {
  return { kind: 'unfit', problem };
}
