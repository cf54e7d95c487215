import { expect, test } from '@jest/globals';

import { onPodNetwork } from './pod-network.ts';

test.each([
  ['--listen-client-urls=https://0.0.0.0:2379', '--listen-client-urls=https://127.30.4.2:2379'],
  ['etcdctl --endpoints=localhost:2379,127.0.0.1:2379', 'etcdctl --endpoints=127.30.4.2:2379,127.30.4.2:2379'],
])('rewrites wildcard and localhost addresses: %s', (text, expected) => {
  expect(onPodNetwork(text, '127.30.4.2')).toBe(expected);
});

test.each(['http://10.0.0.0.0:80', '127.0.0.1', 'http://my-localhost:80', '127.30.4.9:2379'])(
  'leaves other texts alone: %s',
  (text) => {
    expect(onPodNetwork(text, '127.30.4.2')).toBe(text);
  },
);
