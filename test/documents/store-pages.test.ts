import { expect, test } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { storeTypes } from '../../src/api/stores.ts';

const headings = [
  'Example',
  'Member identity',
  'Authentication',
  'Scaling down',
  'Scaling up',
  'Helm chart',
  'Limitations',
];

test.each(storeTypes)('%s has a page with the headings that every store page has', (store) => {
  const page = readFileSync(join(import.meta.dirname, '../../docs/stores', `${store.toLowerCase()}.md`), 'utf8');
  expect([...page.matchAll(/^## (.+)$/gm)].map(([, heading]) => heading)).toEqual(headings);
});
