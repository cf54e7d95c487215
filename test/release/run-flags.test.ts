import { readFileSync } from 'node:fs';

import { expect, test } from '@jest/globals';

import { smallMalloc } from '../../bench/small-malloc.ts';
import { nodeFlags } from '../testbed/node-flags.ts';

const dockerfile = readFileSync('Dockerfile', 'utf8');

test('an image runs the operator as tests and benchmarks do', () => {
  const [, entrypoint = ''] = /^ENTRYPOINT (.+)$/m.exec(dockerfile) ?? [];
  expect(JSON.parse(entrypoint)).toEqual(['/nodejs/bin/node', ...nodeFlags, '/operator/operator.mjs']);
  const variables = [...dockerfile.matchAll(/(MALLOC_\w+)=(\w+)/g)].map(([, name, value]) => [name, value]);
  expect(Object.fromEntries(variables)).toEqual(smallMalloc);
});

test('the compile cache is built with the same flags, or Node.js would reject it', () => {
  const script = readFileSync('scripts/image/lay-out.sh', 'utf8');
  const [, flags = ''] = /--random-seed=1 ([^]+?)\/operator\/operator\.mjs/.exec(script) ?? [];
  expect(flags.split(/[\s\\]+/).filter(Boolean)).toEqual(nodeFlags);
});
