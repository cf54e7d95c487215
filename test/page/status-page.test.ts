import { beforeAll, describe, expect, test } from '@jest/globals';

import type { DecodedRaftCluster } from '../../src/api/decode.ts';
import type { PageSource } from '../../src/page/source.ts';
import { isOwnHost, statusPage } from '../../src/page/status-page.ts';
import { gallery, shownAt, sourceOf } from './gallery.ts';

const host = 'localhost:8082';

let states: ReadonlyMap<string, DecodedRaftCluster>;
beforeAll(async () => {
  states = await gallery();
}, 600_000);

function render(
  path: string,
  changed: Partial<PageSource> = {},
  clusters: Iterable<DecodedRaftCluster> = states.values(),
) {
  const [at = '', query = ''] = path.split('?');
  return statusPage(sourceOf(clusters, changed))(at, { query, host });
}

/** The visible text, with whitespace collapsed. */
function words(text: string): string {
  const entities = { '&lt;': '<', '&gt;': '>', '&quot;': '"', '&#39;': "'", '&amp;': '&' } as const;
  return text
    .replaceAll(/<[^>]*>/g, ' ')
    .replaceAll(/&(lt|gt|quot|#39|amp);/g, (entity) => entities[entity as keyof typeof entities])
    .replaceAll(/\s+/g, ' ');
}

function page(name: string, changed: Partial<PageSource> = {}): string {
  return words(render(`/arc/${name}`, changed).text);
}

function state(name: string): DecodedRaftCluster {
  const found = states.get(name);
  if (found === undefined) throw new Error(`there is no state named ${name}`);
  return found;
}

/** Healthy RaftClusters in two namespaces. */
function many(count: number): readonly DecodedRaftCluster[] {
  const { metadata, ...rest } = state('healthy');
  return Array.from({ length: count }, (_, index) => ({
    ...rest,
    metadata: { ...metadata, namespace: `team-${index % 2}`, name: `raft-${String(index).padStart(5, '0')}` },
  }));
}

function namesIn(text: string): readonly string[] {
  return [...text.matchAll(/<h2>\s*<a href="\/([^"?]*)/g)].map(([, name = '']) => name);
}

describe('the page of a RaftCluster', () => {
  test('shows every member with its verdict and message, every condition and every removal', () => {
    for (const [name, { status }] of states) {
      if ('invalid' in status || name === 'malicious') continue;
      const text = page(name);
      for (const { id, verdict, reason, message } of status.members ?? []) {
        expect(text).toContain(` ${id} `);
        expect(text).toContain(verdict === reason ? ` ${reason} ` : `${verdict}: ${reason} `);
        // An outage is shown once, for the whole cluster.
        const shown = message.replace(' The removal delay is paused meanwhile.', '');
        expect(text.replace('What to do: ', '')).toContain(shown);
      }
      for (const { type, status: is, reason } of status.conditions ?? []) {
        expect(text).toMatch(new RegExp(`${type}: ${is} for [0-9dhms ]+${reason} `));
      }
      for (const { answer: response, evidence } of status.removals ?? []) {
        expect(text).toContain(`Store response ${response === '' ? 'none' : response} `);
        expect(text).toContain(`Evidence ${evidence} `);
      }
    }
  });

  test.each([
    [
      'healthy',
      /✓ Ready .*5 of 5 voters live, quorum 3: tolerates 2 failures\. Fault tolerance: 2 pods, 1 node\. .*arc-0 leader in term 2 /,
    ],
    [
      'shared-node',
      /tolerates 2 pod failures\. Losing node ip-10-0-1-17\S+ breaks quorum\. Fault tolerance: 2 pods, 0 nodes, 0 zones\. .*arc-0 leader .* Node ip-10-0-1-17\S+, zone eu-west-1a arc-1 /,
    ],
    ['settling', /✓ Ready, reconciling .*no fault tolerance .*arc-3 pod gone waiting, 9s left Waiting: Settling/],
    ['removing', /✕ Not ready .*In flight: removal of arc-3, attempt 1, by .*arc-3 pod gone being removed/],
    ['removed', /Recent removals arc-3 ✓ Removed .*arc-4 ✓ Removed/],
    ['quorum-lost', /✕ Not ready .*QuorumLost \. .*kubectl scale /],
    ['blocked', /Observe mode.*ObserveOnly \. .*arc-3 pod gone blocked Blocked: ObserveOnly/],
    ['suspended', /‖ Suspended .*showing the last known state/],
    ['split-brain', /SplitBrain \. More than one node .*arc-4 .*blocked.*Pods that are not members arc-0: Joining/],
    ['unauthorized', /\? Unknown .*AdminUnauthorized \. .*liveness unknown/],
    ['unconfirmed', /✕ Stalled .*RemovalUnconfirmed \./],
    ['not-removed', /✕ Not removed .*Store response/],
    ['nonvoter', /reader-1 pod gone being removed, non-voter/],
    ['unmanaged', /not live Unmanaged for /],
    ['frozen', /not live Keep: InRange/],
    ['spent', /! Ready, removal blocked .*DecommissionSpent \. .*spec\.decommission entry applied/],
    ['leftover', /Leftover records cleaned up .* ago/],
    ['no-status', /… New .*Waiting for the first reconcile/],
    ['invalid-spec', /✕ Stalled .*InvalidSpec \. spec\.store/],
    ['invalid-status', /✕ Stalled .*The operator cannot decode the stored status/],
  ])('describes the state when it is %s', (name, expected) => {
    expect(page(name)).toMatch(expected);
  });

  test('shows a Ready cluster without fault tolerance as a warning', () => {
    expect(render('/arc/settling').text).toMatch(/class="badge working fragile".*class="lead working fragile"/s);
    expect(render('/arc/shared-node').text).toContain('class="badge ready fragile"');
    expect(render('/arc/healthy').text).toContain('class="badge ready"');
  });

  test('shows no message twice', () => {
    for (const [name, { status }] of states) {
      if ('invalid' in status || name === 'malicious') continue;
      const { members = [], conditions = [], absentees = [] } = status;
      const messages = [...members, ...conditions, ...absentees].map(({ message }) => message);
      const blocks = render(`/arc/${name}`)
        .text.split(/<\/(?:p|dd)>/)
        .map(words);
      const isRepeated = (text: string) => blocks.filter((block) => block.trim().endsWith(text)).length > 1;
      expect([name, messages.filter((text) => text !== '' && isRepeated(text))]).toEqual([name, []]);
    }
  });

  test.each([
    ['quorum-lost', 'QuorumLost', 'kubectl scale statefulset/arc -n arc --replicas=3'],
    ['blocked', 'ObserveOnly', 'Automatic'],
    ['unauthorized', 'AdminUnauthorized', 'kubectl raft reconcile unauthorized -n arc'],
    ['suspended', 'Suspended', 'kubectl raft resume suspended -n arc'],
  ])('gives the cause and then the next step when it is %s', (name, cause, step) => {
    const [, lead = ''] = /class="lead [^>]*>(.*?)<\/div>/s.exec(render(`/arc/${name}`).text) ?? [];
    const [before, after] = words(lead).split('What to do:');
    expect([before, after]).toEqual([expect.stringContaining(cause), expect.stringContaining(step)]);
  });

  test.each(['healthy', 'settling', 'removing'])('suggests nothing when it is %s', (name) => {
    expect(page(name)).not.toContain('What to do');
  });

  test('marks the members whose pod is gone or terminating, and no other', () => {
    const marked = (name: string, changed: Partial<PageSource> = {}) =>
      page(name, changed).match(/\S+ pod (gone|terminating)/g);
    expect(marked('settling')).toEqual(['arc-3 pod gone', 'arc-4 pod gone']);
    // Not live, but its pod exists.
    expect(marked('frozen')).toBeNull();
    expect(marked('settling', { podState: () => 'unknown' })).toBeNull();
    const podState: PageSource['podState'] = (_, pod) => (pod === 'arc-1' ? 'terminating' : 'present');
    expect(marked('healthy', { podState })).toEqual(['arc-1 pod terminating']);
  });

  test('shows no member as the leader while there is none', () => {
    expect(page('quorum-lost')).toMatch(/ arc-0 live Keep: /);
    expect(render('/', {}, [state('quorum-lost')]).text).not.toContain('arc-0 leader');
  });

  test('counts down between reloads, and shows no expired countdown', () => {
    expect(page('settling', { now: () => shownAt + 4000 })).toContain('waiting, 5s left');
    expect(page('settling', { now: () => shownAt + 60_000 })).toContain('arc-3 pod gone rechecking now');
  });

  test('is not found for a deleted RaftCluster', () => {
    const { status, text } = render('/arc/<b>');
    expect([status, words(text)]).toEqual([404, expect.stringContaining('This page does not exist.')]);
    expect(render('/arc/gone').status).toBe(404);
    expect(words(render('/arc/gone').text)).toContain('RaftCluster arc/gone does not exist.');
  });
});

describe('the list', () => {
  test('puts the most urgent RaftClusters first', () => {
    const { text } = render('/');
    const badges = [...text.matchAll(/class="badge (\w+)/g)].map(([, kind = '']) => kind);
    const order = ['stalled', 'notReady', 'unknown', 'new', 'blocked', 'working', 'suspended', 'ready'];
    expect(badges).toEqual(badges.toSorted((a, b) => order.indexOf(a) - order.indexOf(b)));
    expect(new Set(badges)).toEqual(new Set(order));
    expect(text).toMatch(/<title>\(\d+\) RaftClusters</);
  });

  test('names every member in the title of its picture', () => {
    const { text } = render('/', {}, [state('settling')]);
    expect(text).toContain('<title>5 members: 2 waiting to be removed; arc-0 leader; 2 live</title>');
    expect(words(text)).toContain('The wait for arc-4 ends in 8s.');
  });

  test('shows ten thousand RaftClusters in pages of a hundred', () => {
    const clusters = many(10_000);
    const first = render('/', {}, clusters);
    expect(namesIn(first.text)).toHaveLength(100);
    expect(namesIn(first.text)[0]).toBe('team-0/raft-00000');
    expect(first.text).toContain('href="/?page=2"');
    const last = render('/?page=100', {}, clusters);
    expect(namesIn(last.text).at(-1)).toBe('team-1/raft-09999');
    expect(last.text).not.toContain('page=101');
    expect(namesIn(render('/?page=7000', {}, clusters).text)).toEqual(namesIn(last.text));
    expect(namesIn(render('/?page=-3', {}, clusters).text)).toEqual(namesIn(first.text));
  });

  test('keeps its namespace filter on every page', () => {
    const { text } = render('/?namespace=team-1&page=2', {}, many(500));
    expect(namesIn(text)).toHaveLength(100);
    expect(namesIn(text).every((name) => name.startsWith('team-1/'))).toBe(true);
    expect(text).toContain('href="/?namespace=team-1&amp;page=3"');
    expect(words(render('/?namespace=<b>').text)).toContain('No RaftClusters in namespace <b>.');
  });

  test('says what to do if there are no RaftClusters', () => {
    expect(words(render('/', {}, []).text)).toContain('No RaftClusters yet. The operator does nothing');
    const early = render('/', { unready: () => ['RaftClusters: waiting for the cache to sync'] }, []);
    expect(early.text).not.toContain('No RaftClusters yet');
  });
});

describe('every page', () => {
  test.each(['/', '/arc/removing', '/nowhere', '/style.css', '/icon.svg'])(
    '%s forbids loading other resources',
    (path) => {
      const { headers } = render(path);
      expect(headers).toMatchObject({
        'content-security-policy':
          "default-src 'none'; style-src 'self'; img-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
        'x-content-type-options': 'nosniff',
        'referrer-policy': 'no-referrer',
        'cache-control': 'no-store',
      });
    },
  );

  test('escapes any ID and message', () => {
    for (const path of ['/', '/arc/malicious']) {
      const { text } = render(path);
      expect(text).toContain('&lt;script&gt;');
      expect(text).not.toMatch(/<script|<img|<svg onload|\son\w+="|\u202E/);
    }
  });

  test('shows whether this replica is active, and whether its data is complete', () => {
    expect(page('healthy')).toContain('x2x7k (active replica)');
    expect(page('healthy')).not.toContain('out of date');
    const standby = page('healthy', { isLeading: () => false, unready: () => ['Pods: the watch is refused'] });
    expect(standby).toContain('x2x7k (standby replica)');
    expect(standby).toContain('This page may be out of date or incomplete. Pods: the watch is refused.');
  });

  test('reloads until paused, and keeps the pause in its links', () => {
    expect(render('/').text).toContain('<meta http-equiv="refresh" content="5" />');
    const { text } = render('/?reload=off', {}, many(200));
    expect(text).not.toContain('http-equiv="refresh"');
    expect(text).toContain('href="/team-0/raft-00000?reload=off"');
    expect(text).toContain('href="/?page=2&amp;reload=off"');
    expect(render('/arc/healthy?reload=off').text).toContain('href="/arc/healthy">Resume');
  });

  test('is refused for a host that a third party could own', () => {
    const { status, text } = statusPage(sourceOf(states.values()))('/', { query: '', host: 'rebind.example.com' });
    expect([status, text]).toEqual([421, 'host not allowed: use an IP address, localhost or an in-cluster name\n']);
  });
});

test.each([
  'localhost',
  'localhost:8082',
  'LOCALHOST:8082',
  '127.0.0.1:8082',
  '10.0.3.7',
  '[::1]:8082',
  '[fd00::7]',
  'ui.localhost:8082',
  'raftcluster-operator:8082',
  'raftcluster-operator.raftcluster-system.svc',
  'raftcluster-operator.raftcluster-system.svc.cluster.local:8082',
])('allows the host %s, which a third party cannot own', (name) => {
  expect(isOwnHost(name)).toBe(true);
});

test.each([
  '',
  'rebind.example.com',
  'rebind.example.com:8082',
  '127.0.0.1.example.com',
  'localhost.example.com:8082',
  'svc.example.com',
  'a.svc.example.com.',
  '[::1].example.com',
  'example.com:80:80',
])('rejects the host “%s”, which a third party could own', (name) => {
  expect(isOwnHost(name)).toBe(false);
});
