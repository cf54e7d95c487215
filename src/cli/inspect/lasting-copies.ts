import type { CopyComparison, CopyDifference } from '../../membership/model/copies.ts';
import { certainAmong, isSameDifference, isUndecided } from '../../membership/state/copy-history.ts';
import type { Sleep, StoreDriver } from '../../stores/common/driver.ts';

const comparisons = 3;
/** Milliseconds before each repeat of a comparison without a result. A busy server fails its health check for a moment. */
const retryPauses = [250, 1000];

/** The operator waits for a difference to last over several polls. The plugin has only one, and repeats the comparison. */
export function withLastingCopies(driver: StoreDriver): StoreDriver {
  const { compareCopies } = driver;
  if (!compareCopies) return driver;
  return {
    ...driver,
    compareCopies: async (nodes, sleep) => {
      const compare = async () => withRetries(async () => compareCopies(nodes, sleep), sleep);
      let lasting = await compare();
      for (let count = 1; count < comparisons && lasting.kind === 'known'; count++) {
        const before = certainAmong(lasting.differences);
        if (before.length === 0) break;
        const next = await compare();
        const isKnown = (difference: CopyDifference) => before.some((each) => isSameDifference(each, difference));
        lasting = next.kind === 'known' ? { ...next, differences: (next.differences ?? []).filter(isKnown) } : next;
      }
      return lasting;
    },
  };
}

async function withRetries(compare: () => Promise<CopyComparison>, sleep: Sleep): Promise<CopyComparison> {
  let comparison = await compare();
  for (const pause of retryPauses) {
    if (comparison.kind === 'known' && !isUndecided(comparison)) break;
    await sleep(pause);
    comparison = await compare();
  }
  return comparison;
}

/** For the polls of a restart, which compares the copies before each pod. */
export function withoutCopies(driver: StoreDriver): StoreDriver {
  const { compareCopies: _, ...rest } = driver;
  return rest;
}
