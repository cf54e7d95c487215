/** Formats wall-clock milliseconds as a Kubernetes `Time`: `2027-01-31T12:00:00Z`. */
export function formatTime(wall: number): string {
  const second = Math.floor(wall / 1000);
  if (second !== last.second) last = { second, text: `${new Date(wall).toISOString().slice(0, 19)}Z` };
  return last.text;
}

/** A cache, because one status formats the same time about twenty times. */
let last = { second: Number.NaN, text: '' };

/**
 * Formats fractional wall-clock milliseconds as a Kubernetes `MicroTime`: `2027-01-31T12:00:00.123000Z`. The API server
 * rejects fewer than six fractional digits in a Lease or an Event with 400.
 */
export function formatMicroTime(wall: number): string {
  const micros = Math.round(wall * 1000);
  const parts = String(micros % 1000).padStart(3, '0');
  return `${new Date(Math.floor(micros / 1000)).toISOString().slice(0, -1)}${parts}Z`;
}

/** Formats as RFC 3339 with milliseconds, for times that are used to measure durations: `2027-01-31T12:00:00.123Z`. */
export function formatMilliTime(wall: number): string {
  return new Date(wall).toISOString();
}

/** Parses a `Time` or `MicroTime` into wall-clock milliseconds. Undefined if it is invalid. */
export function parseTime(text: string): number | undefined {
  const wall = Date.parse(text);
  return Number.isNaN(wall) ? undefined : wall;
}
