/** A negative seed enables the disruption guard. */
export function replayCommand(seed: number): string {
  return `node test/simulation/search/replay.ts ${seed < 0 ? `--guard ${-seed}` : seed}`;
}
