import type { DecodedRaftCluster } from '../api/decode.ts';
import { badge, describeQuorum, healthOf, healthOrder } from './health.ts';
import type { Health } from './health.ts';
import { formatDuration } from './time.ts';
import { html } from './html.ts';
import type { Content, Html } from './html.ts';
import { address, layout } from './layout.ts';
import { linked } from './manual-links.ts';
import { legend, timeUntilRemovable, votersPicture } from './member-glyphs.ts';
import type { MemberRow, PageSource } from './source.ts';
import { labelOf } from '../api/text.ts';

/** RaftClusters per page. Apart from sorting, the cost of a page does not grow with their total number. */
const perPage = 100;

export interface ListQuery {
  /** Empty for all namespaces. */
  readonly namespace: string;
  /** Starts at 1. */
  readonly page: number;
  readonly reloads: boolean;
}

/** Renders one page of the RaftCluster list, those that need attention first. */
export function listPage(source: PageSource, { namespace, page, reloads }: ListQuery): string {
  const all = [...source.clusters()].filter(({ metadata }) => namespace === '' || metadata.namespace === namespace);
  const kept = reloads ? {} : { reload: 'off' };
  const links = (to: number): string =>
    address('/', { ...(namespace !== '' && { namespace }), ...(to > 1 && { page: String(to) }), ...kept });
  const ranked = inOrder(all);
  const last = Math.max(1, Math.ceil(ranked.length / perPage));
  const at = Math.min(page, last);
  const shown = ranked.slice((at - 1) * perPage, at * perPage);
  const content = html`
    <h1>RaftClusters${namespace !== '' && html` in ${namespace}`}</h1>
    ${all.length > 0 ? summary(ranked) : source.unready().length === 0 && emptyNotice(namespace)}
    ${namespaceFilter(namespace, kept)}
    <ul class="clusters">
      ${shown.map((each) => row(each, source.now(), kept))}
    </ul>
    ${last > 1 && pages(at, last, links)} ${shown.length > 0 && legend()}
  `;
  const parameters = { ...(namespace !== '' && { namespace }), ...(at > 1 && { page: String(at) }) };
  return layout({ title: titleOf(ranked), content, path: '/', parameters, reloads }, source).text;
}

interface Ranked {
  readonly cluster: DecodedRaftCluster;
  readonly health: Health;
}

/** Sorts by urgency, then by namespace and name. */
function inOrder(clusters: readonly DecodedRaftCluster[]): readonly Ranked[] {
  const ranked = Map.groupBy(
    clusters.map((cluster) => ({ cluster, health: healthOf(cluster) })),
    ({ health }) => health.kind,
  );
  return healthOrder.flatMap((kind) => (ranked.get(kind) ?? []).toSorted(byName));
}

function byName({ cluster: { metadata: a } }: Ranked, { cluster: { metadata: b } }: Ranked): number {
  if (a.namespace !== b.namespace) return a.namespace < b.namespace ? -1 : 1;
  return a.name < b.name ? -1 : 1;
}

function row({ cluster, health }: Ranked, now: number, kept: Readonly<Record<string, string>>): Html {
  const { metadata, status } = cluster;
  const path = `/${metadata.namespace}/${metadata.name}`;
  const known = 'invalid' in status ? undefined : status;
  const quorum = known && describeQuorum(known, health);
  return html`<li class="${health.kind}">
    <h2>
      <a href="${address(path, kept)}"><span>${metadata.namespace}/</span>${metadata.name}</a>
    </h2>
    ${badge(health)}
    <div class="glance">
      ${known && votersPicture(known, now)} ${quorum !== undefined && html`<p class="quorum">${quorum}</p>`}
    </div>
    ${why(health)} ${known && nextCheckNote(known.members ?? [], now)}
  </li>`;
}

/** A healthy cluster needs no message beyond the picture and the quorum line. */
function why({ reason, message }: Health): Content {
  return (
    reason !== 'Healthy' &&
    html`<p class="why">${reason !== undefined && html`<b>${reason}:</b> `}${linked(message)}</p>`
  );
}

/** The member whose wait ends next. */
function nextCheckNote(members: readonly MemberRow[], now: number): Content {
  const [next] = members
    .flatMap((member) => {
      const left = timeUntilRemovable(member, now) ?? 0;
      return left <= 0 ? [] : [{ label: labelOf(member), left }];
    })
    .toSorted((a, b) => a.left - b.left);
  return next && html`<p class="next">The wait for ${next.label} ends in ${formatDuration(next.left)}.</p>`;
}

function summary(ranked: readonly Ranked[]): Html {
  const ready = ranked.filter(({ health }) => ['ready', 'working', 'blocked'].includes(health.kind)).length;
  return html`<p class="summary">
    ${ready} of ${ranked.length} ready${ranked.length > ready && ', the others are listed first'}.
  </p>`;
}

function titleOf(ranked: readonly Ranked[]): string {
  const unhealthy = ranked.filter(({ health }) => ['stalled', 'notReady', 'unknown'].includes(health.kind)).length;
  return unhealthy === 0 ? 'RaftClusters' : `(${unhealthy}) RaftClusters`;
}

function namespaceFilter(namespace: string, kept: Readonly<Record<string, string>>): Html {
  return html`<form method="get" action="/">
    <label for="namespace">Namespace</label>
    <input id="namespace" name="namespace" value="${namespace}" autocomplete="off" spellcheck="false" />
    ${Object.entries(kept).map(([name, value]) => html`<input type="hidden" name="${name}" value="${value}" />`)}
    <button>Show</button>
    ${namespace !== '' && html`<a href="${address('/', kept)}">all namespaces</a>`}
  </form>`;
}

function pages(at: number, last: number, links: (to: number) => string): Html {
  return html`<nav aria-label="Pages">
    ${at > 1 && html`<a href="${links(at - 1)}" rel="prev">&larr; page ${at - 1}</a>`}
    <span>page ${at} of ${last}</span>
    ${at < last && html`<a href="${links(at + 1)}" rel="next">page ${at + 1} &rarr;</a>`}
  </nav>`;
}

function emptyNotice(namespace: string): Html {
  if (namespace !== '') return html`<p class="notice">No RaftClusters in namespace ${namespace}.</p>`;
  return html`<div class="notice">
    <p><b>No RaftClusters yet.</b> The operator does nothing until you create one.</p>
    <p>
      List the StatefulSets of your store in a RaftCluster, start with <code>mode: Observe</code>, and run
      <code>kubectl apply -f raftcluster.yaml</code>. See ${linked('docs/quickstart.md')}.
    </p>
  </div>`;
}
