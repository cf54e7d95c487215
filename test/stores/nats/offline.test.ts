import { expect, test } from '@jest/globals';

import { createNatsDriver } from '../../../src/stores/nats/driver.ts';
import { httpResponse } from '../scripted-http.ts';
import { Replay } from './recordings.ts';

/** The subjects are those of 2.11.17 after a rollback from 2.15.3, with `allow_atomic` on the stream ATOMIC. */
const subscribed = (...streams: string[]) =>
  httpResponse(200, {
    subscriptions_list: ['$NRG.AE._meta_', ...streams.map((name) => `$JSC.SI.$G.${name}`)].map((subject) => ({
      subject,
    })),
  });
const running = httpResponse(200, { account_details: [{ id: '$G', stream_detail: [{ name: 'PLAIN' }] }] });

function server(version: string, subscriptions = subscribed('PLAIN', 'ATOMIC')) {
  const replay = new Replay('leader', '2.14.10').set('/varz', 'version', version);
  replay.onGet('/subsz', subscriptions).onGet('/jsz?streams=1', running);
  // Such a version is searched for streams without a leader only after a recent start.
  replay.set('/varz', 'start', '2000-01-01T00:00:00Z');
  const driver = createNatsDriver();
  return {
    replay,
    searches: () => replay.events.filter((event) => event.includes('/subsz')).length,
    problem: async () => {
      const result = await driver.read(replay.node());
      return result.kind === 'view' ? result.view.replicas?.problem : result.message;
    },
  };
}

test('a stream that is assigned but does not run is offline, until it is deleted', async () => {
  const { problem, replay } = server('2.11.17');
  expect([await problem(), await problem()]).toEqual(['StreamOffline', 'StreamOffline']);
  replay.onGet('/subsz', subscribed('PLAIN'));
  expect(await problem()).toBeUndefined();
});

test('a process without such a stream is searched once', async () => {
  const { problem, searches, replay } = server('2.11.17', subscribed('PLAIN'));
  replay.set('/varz', 'system_account', undefined);
  expect([await problem(), await problem(), searches()]).toEqual([undefined, undefined, 1]);
  replay.set('/varz', 'start', '2000-01-02T00:00:00Z').onGet('/subsz', subscribed('PLAIN', 'ATOMIC'));
  expect(await problem()).toBe('StreamOffline');
});

test('a search that fails does not fail the read, and is given up after three attempts', async () => {
  const { problem, searches } = server('2.11.17', httpResponse(500, {}));
  for (let poll = 0; poll < 5; poll++) expect(await problem()).toBeUndefined();
  expect(searches()).toBe(3);
});

test('a server that is still loading its streams is not searched yet', async () => {
  const { problem, searches, replay } = server('2.11.17');
  replay.onGet('/healthz', httpResponse(503, {}));
  expect([await problem(), searches()]).toEqual(['NotCurrent', 0]);
});

test.each(['2.10.27', '2.15.3', '3.0.0'])('%s is not searched', async (version) => {
  const { problem, searches } = server(version);
  expect([await problem(), searches()]).toEqual([undefined, 0]);
});
