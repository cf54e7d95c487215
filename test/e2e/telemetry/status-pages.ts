import { expect } from '@jest/globals';

import type { SceneOperator } from '../harness/operator/operator-process.ts';

/** The leader and the standby serve the same status page, apart from their role, and it contains no secret. */
export async function expectStatusPages(
  [leader, standby]: readonly [SceneOperator, SceneOperator],
  namespace: string,
  secrets: readonly string[],
): Promise<void> {
  const path = `/${namespace}/arc`;
  const pages = [await getPage(leader, path), await getPage(standby, path)];
  expect(pages[0]).toContain('(active replica)');
  expect(pages[1]).toContain('(standby replica)');
  for (const page of pages) {
    expect(page).toContain('3 of 3 voters live, quorum 2: tolerates 1 pod failure.');
    expect(page).toContain('Losing node node-1 breaks quorum.');
    // The standby's pod cache is populated too.
    expect(page).not.toContain('pod gone');
    expect(page.match(/✓ Removed/g)).toHaveLength(2);
    expect(secrets.filter((secret) => page.includes(secret))).toEqual([]);
  }
  expect(await getPage(standby, '/')).toContain(`href="${path}"`);
}

async function getPage(operator: SceneOperator, path: string): Promise<string> {
  const port = operator.lines.find(({ msg }) => msg === 'Started')?.['uiPort'];
  const response = await fetch(`http://127.0.0.1:${String(port)}${path}`, { signal: AbortSignal.timeout(5_000) });
  if (response.status !== 200) throw new Error(`${path}: ${response.status}`);
  return response.text();
}
