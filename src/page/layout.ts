import { formatTime } from '../ports/wall-time.ts';
import { html } from './html.ts';
import type { Content, Html } from './html.ts';
import type { PageSource } from './source.ts';

/** Seconds between automatic reloads. */
const reloadEvery = 5;

export interface HtmlPage {
  readonly title: string;
  readonly content: Content;
  /** The page's own path, without the `reload` parameter. */
  readonly path: string;
  readonly parameters?: Readonly<Record<string, string>>;
  /** False disables automatic reloads, which can disrupt screen readers and slow reading. */
  readonly reloads: boolean;
}

/** Renders a complete document: a header with the replica and the time, then `content`. */
export function layout({ title, content, path, parameters = {}, reloads }: HtmlPage, source: PageSource): Html {
  const time = formatTime(source.now());
  const other = address(path, { ...parameters, ...(reloads && { reload: 'off' }) });
  return html`<!doctype html>
    <html lang="en">
      <head>
        <meta charset="utf-8" />
        <title>${title}</title>
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta name="color-scheme" content="light dark" />
        ${reloads && html`<meta http-equiv="refresh" content="${reloadEvery}" />`}
        <link rel="icon" href="/icon.svg" type="image/svg+xml" />
        <link rel="stylesheet" href="/style.css" />
      </head>
      <body>
        <header>
          <p><a href="${address('/', reloads ? {} : { reload: 'off' })}">RaftClusters</a></p>
          <p class="who">${role(source)}</p>
          <p class="when">
            As of <time datetime="${time}">${time.slice(11, 19)} UTC</time>,
            ${reloads ? html`refreshing every ${reloadEvery}s.` : 'paused.'}
            <a href="${other}">${reloads ? 'Pause' : 'Resume'}</a>
          </p>
        </header>
        <main>${incomplete(source)} ${content}</main>
      </body>
    </html>`;
}

/** `/?namespace=a&page=2` */
export function address(path: string, parameters: Readonly<Record<string, string>>): string {
  const query = new URLSearchParams(parameters).toString();
  return query === '' ? path : `${path}?${query}`;
}

function role({ isLeading, replica }: PageSource): Html {
  return isLeading() ? html`<b>${replica}</b> (active replica)` : html`<b>${replica}</b> (standby replica)`;
}

function incomplete({ unready }: PageSource): Html | undefined {
  const reasons = unready();
  if (reasons.length === 0) return undefined;
  return html`<p class="notice" role="status">
    <b>This page may be out of date or incomplete.</b> ${reasons.map((reason) => html`${reason}. `)}
  </p>`;
}
