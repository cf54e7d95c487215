import { waitUntil } from '../testbed/wait-until.ts';
import type { Stage } from './stage.ts';
import { watchConditions } from './watch-conditions.ts';
import type { ConditionWatch } from './watch-conditions.ts';
import { watchWithKubectl } from './watch-kubectl.ts';

/** Widths that fit the longest values, so that the columns do not move when values change. */
const WIDTHS: Readonly<Record<string, number>> = { READY: 7, REASON: 18 };

/** The width of the elapsed time before each row. */
const ELAPSED = 7;

type Row = Readonly<Record<string, string>>;

export interface Watching extends ConditionWatch {
  /** Resolves when the newest row on the screen has these values. */
  shows(values: Row): Promise<void>;
}

/** Prints `kubectl get raft --watch` until it is stopped: each row and condition that changed, with the elapsed seconds. */
export async function watchRaft(stage: Stage): Promise<Watching> {
  const { screen, set, store } = stage;
  const widths = { ...WIDTHS, LEADER: store.idLength };
  const began = performance.now();
  const print = (text: string): void => {
    const elapsed = `+${((performance.now() - began) / 1_000).toFixed(1)} s`;
    screen.output(`${elapsed.padStart(ELAPSED)}  ${text}`);
  };
  let columns: readonly string[] | undefined;
  let newest: Row = {};
  screen.command('kubectl get raft --watch');
  const stopRows = watchWithKubectl(stage, [], (line) => {
    const cells = line.trim().split(/\s{2,}/);
    if (columns === undefined) {
      columns = cells;
      screen.output(`${' '.repeat(ELAPSED)}  ${aligned(columns, cells, widths)}`);
      return;
    }
    const row = Object.fromEntries(columns.map((column, index) => [column, cells[index] ?? '']));
    // Skip changes that no column shows.
    if (columns.every((column) => column === 'AGE' || row[column] === newest[column])) return;
    newest = row;
    print(aligned(columns, cells, widths));
  });
  const shows = async (values: Row): Promise<void> => {
    const expected = Object.entries(values);
    await waitUntil(
      `kubectl to show ${expected.map(([column, value]) => `${column} ${value}`).join(', ')}`,
      { timeout: 20_000 },
      () => expected.every(([column, value]) => newest[column] === value),
    );
  };
  await shows({ NAME: set });
  const conditions = await watchConditions(stage, (changes) => print(`  ↳ ${changes}`));
  const stop = (): void => {
    stopRows();
    conditions.stop();
  };
  return { ...conditions, shows, stop };
}

function aligned(
  columns: readonly string[],
  cells: readonly string[],
  widths: Readonly<Record<string, number>>,
): string {
  return cells
    .map((cell, index) => {
      const column = columns[index] ?? '';
      return cell.padEnd(Math.max(column.length, widths[column] ?? 0));
    })
    .join('   ');
}
