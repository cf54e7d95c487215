import { STORE_NAMES } from '../stores/store.ts';
import { accessFailures } from './access.ts';
import type { Cell } from './cell.ts';
import { changeFailures } from './changes.ts';
import { networkFailures } from './network.ts';
import { podFailures } from './pods.ts';
import { starts } from './starts.ts';
import { storageFailures } from './storage.ts';
import { streamFailures } from './streams.ts';

const failures = Object.entries({
  ...podFailures,
  ...storageFailures,
  ...changeFailures,
  ...accessFailures,
  ...networkFailures,
  ...starts,
  ...streamFailures,
});
const matrix = failures.flatMap(([failure, scenarioOn]) =>
  STORE_NAMES.map((store) => Object.assign({ name: `${store}/${failure}`, store }, scenarioOn(store))),
);

export const cells: readonly Cell[] = matrix.filter((each) => 'fail' in each);

export const inapplicable = matrix.filter((each) => 'notApplicable' in each);
