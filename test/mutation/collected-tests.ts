/** Stands in for `@jest/globals`, so that one process can run each synchronous test many times. */
export { expect } from 'expect';

export interface Test {
  readonly title: string;
  readonly run: () => unknown;
}

export const collected: Test[] = [];

export const test = withEach((title, run) => collected.push({ title, run }));
export const describe = withEach((_, declare) => declare());

function withEach(declare: (title: string, body: () => unknown) => unknown) {
  const each = (rows: readonly unknown[]) => (title: string, body: (...row: readonly unknown[]) => unknown) => {
    for (const [index, row] of rows.entries()) declare(`${title} (row ${index + 1})`, () => body(...[row].flat()));
  };
  return Object.assign(declare, { each });
}
