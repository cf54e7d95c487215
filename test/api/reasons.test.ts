import { expect, test } from '@jest/globals';
import { readFile } from 'node:fs/promises';

import { reasonsPage } from '../../scripts/generate-reasons-page.ts';
import { reasonTexts, reasons } from '../../src/api/reasons.ts';

test.each(reasons)('%s is a valid condition reason, with a meaning and an optional remedy', (reason) => {
  const { meaning, remedy } = reasonTexts[reason];
  expect(reason).toMatch(/^[A-Z][A-Za-z]{1,63}$/);
  expect(meaning).toMatch(/^[A-Zs].+\.$/);
  expect(remedy).toMatch(/^$|^.+\.$/);
});

test('docs/reference/reasons.md explains every reason once', async () => {
  const page = await readFile(new URL('../../docs/reference/reasons.md', import.meta.url), 'utf8');
  expect(reasonsPage()).toContain(`these ${reasons.length} reasons`);
  expect(page.match(/^- `[A-Za-z]+`/gm)?.map((entry) => entry.slice(3, -1))).toEqual(
    reasons.toSorted((a, b) => a.localeCompare(b, 'en')),
  );
});

// These texts are shown for every store, and on some a removal by hand destroys data.
test.each(['DeadVoterPending', 'ObserveOnly'] as const)('%s does not present a removal as safe', (reason) => {
  const { meaning, remedy } = reasonTexts[reason];
  expect(`${meaning} ${remedy}`).not.toMatch(/remove the member manually|checks pass/i);
  expect(remedy).toContain('A removal by hand skips the data checks.');
});
