import type { CopyDifference } from '../../membership/model/copies.ts';
import { certainAmong } from '../../membership/state/copy-history.ts';
import type { StoreDriver } from '../../stores/common/driver.ts';

const comparisons = 3;

/** The operator waits for a difference to last over several polls. The plugin has only one, and repeats the comparison. */
export function withLastingCopies(driver: StoreDriver): StoreDriver {
  const { compareCopies } = driver;
  if (!compareCopies) return driver;
  return {
    ...driver,
    compareCopies: async (...query) => {
      let lasting = await compareCopies(...query);
      for (let count = 1; count < comparisons && lasting.kind === 'known'; count++) {
        const before = certainAmong(lasting.differences);
        if (before.length === 0) break;
        const next = await compareCopies(...query);
        const isKnown = ({ group, short }: CopyDifference) =>
          before.some((each) => each.group === group && each.short.join() === short.join());
        lasting = next.kind === 'known' ? { ...next, differences: (next.differences ?? []).filter(isKnown) } : next;
      }
      return lasting;
    },
  };
}

/** For the polls of a restart, which compares the copies before each pod. */
export function withoutCopies(driver: StoreDriver): StoreDriver {
  const { compareCopies: _, ...rest } = driver;
  return rest;
}
