/** Whether the new PVCs fit the namespace's quotas once the old ones are gone. A dry run alone counts both. */
import { quantityToScalar } from '@kubernetes/client-node/dist/util.js';

import type * as k8s from '../../../kube/models.ts';
import { resourceQuotas } from '../../../kube/resource.ts';
import { RefusedError } from '../../io/outcome.ts';
import { Forbidden } from '../../kube/api.ts';
import type { Api } from '../../kube/api.ts';
import { classNameOf, requestOf } from '../read/next-volume.ts';
import type { DataPvc } from '../read/volumes.ts';

/** Quantities by resource name. */
type Amounts = Readonly<Record<string, string>>;

interface Quota {
  readonly hard: Amounts;
  readonly used: Amounts;
}

/**
 * Throws `RefusedError` if a quota has no room for these replacements, in their order. Returns what could not be checked.
 */
export async function checkQuotas(api: Api, namespace: string, pvcs: readonly DataPvc[]): Promise<readonly string[]> {
  if (pvcs.length === 0) return [];
  const quotas = await api.list(resourceQuotas, { namespace }).catch((error: unknown) => {
    if (error instanceof Forbidden) return error;
    throw error;
  });
  if (quotas instanceof Forbidden) return [`Not checked: whether every quota has room. ${quotas.message}`];
  for (const { metadata, spec, status } of quotas) {
    // Whether a scope covers a PVC is left to the dry run.
    if ((spec?.scopes ?? spec?.scopeSelector) !== undefined) continue;
    const excess = firstExcess({ hard: status?.hard ?? {}, used: status?.used ?? {} }, pvcs);
    if (excess !== undefined)
      throw new RefusedError(
        `Nothing was changed, because ResourceQuota ${metadata.name} has no room for ${excess}. First have that quota raised.`,
      );
  }
  return [];
}

/** Whether the API server has denied the new PVC only because a quota still counts the old one. */
export function isExplainedByOldPvc(denial: string, pvc: DataPvc): boolean {
  const [, used, limited] = /exceeded quota: .*, used: (\S+), limited: (\S*\w)/.exec(denial) ?? [];
  if (used === undefined || limited === undefined) return false;
  const quota = { hard: parseAmounts(limited), used: parseAmounts(used) };
  const freed = usageOf(pvc.object, classNameOf(pvc.object));
  return Object.keys(quota.hard).every((resource) => freed.has(resource)) && firstExcess(quota, [pvc]) === undefined;
}

function firstExcess({ hard, used }: Quota, pvcs: readonly DataPvc[]): string | undefined {
  for (const [resource, limit] of Object.entries(hard)) {
    let change = 0;
    for (const { name, object, successor } of pvcs) {
      const oldClass = classNameOf(object);
      // A template without a class gets the default one, as the old PVC did.
      const needed = usageOf(successor, classNameOf(successor) ?? oldClass).get(resource) ?? 0;
      change += needed - (usageOf(object, oldClass).get(resource) ?? 0);
      if (needed > 0 && amountOf(used[resource] ?? '0') + change > amountOf(limit))
        return `the new PVC ${name} (${resource} is limited to ${limit})`;
    }
  }
  return undefined;
}

function usageOf(claim: k8s.ClaimTemplate, className = ''): ReadonlyMap<string, number> {
  const bytes = amountOf(requestOf(claim));
  return new Map([
    ['persistentvolumeclaims', 1],
    ['count/persistentvolumeclaims', 1],
    ['requests.storage', bytes],
    [`${className}.storageclass.storage.k8s.io/persistentvolumeclaims`, 1],
    [`${className}.storageclass.storage.k8s.io/requests.storage`, bytes],
  ]);
}

function amountOf(quantity: string): number {
  return Number(quantityToScalar(quantity));
}

/** Such as `persistentvolumeclaims=3,requests.storage=3Gi`. */
function parseAmounts(list: string): Amounts {
  const pairs = list.split(',').map((pair) => pair.split('='));
  return Object.fromEntries(pairs.map(([resource = '', quantity = '']) => [resource, quantity]));
}
