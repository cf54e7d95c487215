import { parseTime } from '../ports/wall-time.ts';
import { html } from './html.ts';
import type { Html } from './html.ts';

/** `12s`, `4m 5s`, `3h 20m`, `2d 4h`: milliseconds for people, in at most two units, rounded down. */
export function formatDuration(milliseconds: number): string {
  const seconds = Math.max(0, Math.floor(milliseconds / 1000));
  const units = [
    [Math.floor(seconds / 86_400), 'd'],
    [Math.floor(seconds / 3600) % 24, 'h'],
    [Math.floor(seconds / 60) % 60, 'm'],
    [seconds % 60, 's'],
  ] as const;
  const first = units.findIndex(([count]) => count > 0);
  if (first < 0) return '0s';
  return units
    .slice(first, first + 2)
    .flatMap(([count, unit]) => (count > 0 ? `${count}${unit}` : []))
    .join(' ');
}

/** A time of a status, and how long ago it is at `now`, wall time in milliseconds. */
export function ago(time: string, now: number): Html {
  return html`<time datetime="${time}">${formatDuration(elapsed(time, now))} ago</time>`;
}

/** For how long something is so that began at `time`. */
export function since(time: string, now: number): Html {
  return html`<time datetime="${time}">for ${formatDuration(elapsed(time, now))}</time>`;
}

/** From one time of a status to another. */
export function between(from: string, to: string): string {
  return formatDuration(elapsed(from, parseTime(to) ?? 0));
}

function elapsed(time: string, now: number): number {
  return now - (parseTime(time) ?? now);
}
