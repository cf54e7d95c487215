const maxDurationLength = 64;
/** `time.Duration` counts nanoseconds in 63 bits. */
const maxDuration = 2 ** 63;

/** Nanoseconds a unit. Go prints the micro sign (U+00B5); it reads the Greek letter (U+03BC) and `us` as well. */
const durationUnits: Readonly<Record<string, number>> = {
  ns: 1,
  us: 1e3,
  '\u00b5s': 1e3,
  '\u03bcs': 1e3,
  ms: 1e6,
  s: 1e9,
  m: 60e9,
  h: 3_600e9,
};

const durationPart = /(\d+\.?\d*|\.\d+)(ns|us|\u00b5s|\u03bcs|ms|s|m|h)/y;

/**
 * A duration as Go's `time.ParseDuration` reads it (`169.586µs`, `1h2m3.5s`, `0`), in milliseconds. Signs are
 * refused: nothing that a store measures lies in the future. `undefined`: it is none.
 */
export function parseGoDuration(text: string): number | undefined {
  if (text === '0') return 0;
  if (text === '' || text.length > maxDurationLength) return undefined;
  let nanoseconds = 0;
  let at = 0;
  while (at < text.length) {
    durationPart.lastIndex = at;
    const [, amount, unit = ''] = durationPart.exec(text) ?? [];
    const size = durationUnits[unit];
    if (size === undefined) return undefined;
    nanoseconds += Number(amount) * size;
    at = durationPart.lastIndex;
  }
  return nanoseconds <= maxDuration ? Math.round(nanoseconds) / 1e6 : undefined;
}
