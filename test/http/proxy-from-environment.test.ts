import { expect, test } from '@jest/globals';

import { proxyFromEnvironment } from '../../src/http/proxy-from-environment.ts';

const proxy = 'http://proxy.example:3128';

test.each([
  ['https://10.96.0.1:443', { HTTPS_PROXY: proxy }, proxy],
  ['https://10.96.0.1:443', { https_proxy: proxy }, proxy],
  ['https://10.96.0.1:443', { HTTPS_PROXY: 'proxy.example:3128' }, proxy],
  ['https://10.96.0.1:443', { HTTPS_PROXY: 'socks5://127.0.0.1:1080' }, 'socks5://127.0.0.1:1080'],
  ['https://10.96.0.1:443', { HTTP_PROXY: proxy }, undefined],
  ['http://10.96.0.1', { HTTP_PROXY: proxy }, proxy],
  ['https://10.96.0.1:443', { HTTPS_PROXY: '' }, undefined],
  ['https://10.96.0.1:443', {}, undefined],
  ['https://localhost:6443', { HTTPS_PROXY: proxy }, undefined],
  ['https://127.0.0.2:6443', { HTTPS_PROXY: proxy }, undefined],
  ['https://[::1]:6443', { HTTPS_PROXY: proxy }, undefined],
])('%s with %j is reached through %s', (server, env, through) => {
  expect(proxyFromEnvironment(server, env)).toBe(through);
});

test.each([
  ['https://10.96.0.1:443', '10.96.0.0/12', true],
  ['https://10.96.0.1:443', 'example.com, 10.96.0.1', true],
  ['https://10.96.0.1:443', '10.96.0.1:443', true],
  ['https://10.96.0.1', '10.96.0.1:443', true],
  ['https://10.96.0.1:6443', '10.96.0.1:443', false],
  ['https://10.96.0.1:443', '10.97.0.0/16,.svc,10.96.0.0/99,/,:443,', false],
  ['https://[fd00::1]:443', 'fd00::/8', true],
  ['https://[fd00::1]:443', 'fd00::1', true],
  ['https://[fd00::1]:443', '[fd00::1]:443', true],
  ['https://[fd00::1]:443', '[fd00::1]:6443', false],
  ['https://10.96.0.1:443', '*', true],
  ['https://api.Example.com', 'example.COM', true],
  ['https://api.example.com', '.example.com', true],
  ['https://api.example.com', '*.example.com', true],
  ['https://api.example.com', 'example.com:443', true],
  ['https://example.com', '.example.com', false],
  ['https://notexample.com', 'example.com', false],
])('%s with NO_PROXY=%s is reached directly: %s', (server, exempt, directly) => {
  const env = { HTTPS_PROXY: proxy, NO_PROXY: exempt };
  expect(proxyFromEnvironment(server, env)).toBe(directly ? undefined : proxy);
});
