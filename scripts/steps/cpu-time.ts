/**
 * Wraps a command so that it writes its CPU time, and that of its children, to file descriptor 3 when it exits. Processes that
 * outlive it are not counted.
 */
export function measured(command: string, args: readonly string[]): readonly [string, readonly string[]] {
  return ['sh', ['-c', 'trap : INT TERM HUP; "$0" "$@" 3>&-; code=$?; times >&3; exit $code', command, ...args]];
}

/** Sums the output of the shell's `times`, in milliseconds. */
export function cpuTime(times: string): number {
  const each = [...times.matchAll(/(\d+)m([\d.]+)s/g)].map(
    ([, minutes, seconds]) => Number(minutes) * 60 + Number(seconds),
  );
  return each.reduce((sum, seconds) => sum + seconds, 0) * 1_000;
}

export function duration(milliseconds: number): string {
  const seconds = milliseconds / 1_000;
  if (seconds < 59.95) return `${seconds.toFixed(1)} s`;
  return `${Math.floor(Math.round(seconds) / 60)} min ${Math.round(seconds) % 60} s`;
}
