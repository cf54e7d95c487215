import { parseTime } from '../ports/wall-time.ts';
import { html } from './html.ts';
import type { Html } from './html.ts';

/** Formats milliseconds in at most two units, rounded down: `12s`, `4m 5s`, `3h 20m`, `2d 4h`. */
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

/** How long before `now` (wall time in milliseconds) a status timestamp lies. */
export function ago(time: string, now: number): Html {
  return html`<time datetime="${time}">${formatDuration(elapsed(time, now))} ago</time>`;
}

/** How long a state that began at `time` has lasted. */
export function since(time: string, now: number): Html {
  return html`<time datetime="${time}">for ${formatDuration(elapsed(time, now))}</time>`;
}

/** The duration between two status timestamps. */
export function between(from: string, to: string): string {
  return formatDuration(elapsed(from, parseTime(to) ?? 0));
}

function elapsed(time: string, now: number): number {
  return now - (parseTime(time) ?? now);
}
