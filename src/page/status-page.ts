import { clusterPage } from './cluster-page.ts';
import { html } from './html.ts';
import { layout } from './layout.ts';
import { listPage } from './list-page.ts';
import type { PageSource } from './source.ts';
import { icon, stylesheet } from './stylesheet.ts';

interface PageRequest {
  /** The query string, without the `?`. */
  readonly query: string;
  /** The `Host` header. */
  readonly host: string;
}

interface PageResponse {
  readonly status: number;
  readonly text: string;
  readonly headers: Readonly<Record<string, string>>;
}

/** Allows only the page's own stylesheet and icon: no scripts, frames or other origins. */
const securityHeaders = {
  'content-security-policy':
    "default-src 'none'; style-src 'self'; img-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
  'x-content-type-options': 'nosniff',
  'x-frame-options': 'DENY',
  'referrer-policy': 'no-referrer',
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
  'cache-control': 'no-store',
};

/**
 * Handles `/`, `/NAMESPACE/NAME`, the stylesheet and the icon. It only reads `source`. The pages have no scripts, and
 * the browser reloads them every few seconds.
 */
export function statusPage(source: PageSource): (path: string, request: PageRequest) => PageResponse {
  return (path, { query, host }) => {
    if (!isOwnHost(host))
      return respond(421, 'text/plain', 'host not allowed: use an IP address, localhost or an in-cluster name\n');
    if (path === '/style.css') return respond(200, 'text/css', stylesheet);
    if (path === '/icon.svg') return respond(200, 'image/svg+xml', icon);
    const parameters = new URLSearchParams(query);
    const reloads = parameters.get('reload') !== 'off';
    if (path === '/') {
      const page = Math.max(1, Math.trunc(Number(parameters.get('page'))) || 1);
      return respond(
        200,
        'text/html',
        listPage(source, { namespace: parameters.get('namespace')?.trim() ?? '', page, reloads }),
      );
    }
    const [, namespace, name] = /^\/([-.a-z0-9]+)\/([-.a-z0-9]+)$/.exec(path) ?? [];
    if (namespace === undefined || name === undefined) return respond(404, 'text/html', notFound(source));
    const cluster = source.cluster(namespace, name);
    return cluster === undefined
      ? respond(404, 'text/html', notFound(source, `${namespace}/${name}`))
      : respond(200, 'text/html', clusterPage(cluster, source, reloads));
  };
}

function respond(status: number, type: string, text: string): PageResponse {
  return { status, text, headers: { ...securityHeaders, 'content-type': `${type}; charset=utf-8` } };
}

function notFound(source: PageSource, cluster?: string): string {
  const what = cluster === undefined ? 'This page does not exist.' : `RaftCluster ${cluster} does not exist.`;
  const content = html`<h1>Not found</h1>
    <p>${what} <a href="/">All RaftClusters</a></p>`;
  return layout({ title: 'Not found', content, path: '/', reloads: false }, source).text;
}

/**
 * Whether a `Host` header is a name that a third party cannot own: an IP address, `localhost`, a name without a dot, or
 * an in-cluster name. This prevents DNS rebinding, in which a web site points its own domain at this address to read
 * the page through a visitor's browser.
 */
export function isOwnHost(host: string): boolean {
  const name = host.toLowerCase().replace(/:\d*$/, '').replace(/\.$/, '');
  if (/^\[[0-9a-f:.]+\]$/.test(name) || /^\d{1,3}(\.\d{1,3}){3}$/.test(name)) return true;
  return (
    /^[-a-z0-9_]+$/.test(name) || /^[-a-z0-9_.]+\.(localhost|svc|svc\.cluster\.local|pod\.cluster\.local)$/.test(name)
  );
}
