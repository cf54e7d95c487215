import type { DecodedRaftCluster } from '../api/decode.ts';
import { parseDuration } from '../api/duration.ts';
import {
  absentees,
  conditionList,
  leftovers,
  memberList,
  removalInFlight,
  removals,
  statefulSets,
  summary,
} from './sections.ts';
import { html } from './html.ts';
import { layout } from './layout.ts';
import { leadOf } from './lead.ts';
import { badge, healthOf } from './health.ts';
import { formatDuration } from './time.ts';
import type { PageSource } from './source.ts';

/** Renders the page of one RaftCluster. */
export function clusterPage(cluster: DecodedRaftCluster, source: PageSource, reloads: boolean): string {
  const { metadata, spec } = cluster;
  const { namespace, name } = metadata;
  const health = healthOf(cluster);
  const now = source.now();
  const status = 'invalid' in cluster.status ? {} : cluster.status;
  const lead = leadOf(health, status, metadata);
  const delay = 'invalid' in spec ? undefined : parseDuration(spec.removal.delay);
  const content = html`
    <div class="title">
      <h1><span>${namespace}/</span>${name}</h1>
      ${badge(health)}
    </div>
    <p class="settings">${settings(cluster)}</p>
    ${summary(lead, health, status)} ${removalInFlight(status)}
    ${memberList({ status, health, lead, delay, podState: (pod) => source.podState(cluster, pod), now })}
    ${absentees(status, lead)} ${statefulSets(status)} ${removals(status, now)} ${leftovers(status, now)}
    ${conditionList(status, health, now)}
  `;
  return layout({ title: `${namespace}/${name}`, content, path: `/${namespace}/${name}`, reloads }, source).text;
}

function settings({ metadata, spec }: DecodedRaftCluster): string {
  const deleting = metadata.deletionTimestamp === undefined ? [] : ['being deleted'];
  if ('invalid' in spec) return deleting.join('');
  const { mode, delay } = spec.removal;
  const stale = spec.suspend ? ['showing the last known state'] : [];
  const removal = [`${mode} mode`, `removal delay ${formatDuration(parseDuration(delay))}`];
  return [spec.store.type, ...removal, ...stale, ...deleting].join(' · ');
}
