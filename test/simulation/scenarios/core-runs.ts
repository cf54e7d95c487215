/** The stores on which `make test` runs each scenario. The release gate runs it on the others. */
import type { StoreType } from '../world/world.ts';
import type { Scenario } from './scenario.ts';

/** Each of these finds a planted defect that shows only on etcd. `make planted` fails if one is missing. */
const alsoOnEtcd = new Set(['11b', '45d', '47e', '52k', '65g', '65l']);

/** The golden files record the first. */
export function coreStores({ number, options }: Scenario): readonly [StoreType, ...StoreType[]] {
  const first = options.store ?? (options.except === 'Arc' ? 'Etcd' : 'Arc');
  return alsoOnEtcd.has(number) ? [first, 'Etcd'] : [first];
}
