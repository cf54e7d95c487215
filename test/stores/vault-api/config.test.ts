import { expect, test } from '@jest/globals';

import { raftPathsIn } from '../../../src/stores/vault-api/config.ts';

test.each<readonly [string, string, readonly string[]]>([
  ['HCL', 'ui = true\nstorage "raft" {\n  node_id = "a"\n  path = "/data"\n}', ['/data']],
  ['JSON', '{"storage": {"raft": {"path": "/data"}}}', ['/data']],
  ['JSON with lists', '{"storage": [{"raft": [{"path": "/data"}]}]}', ['/data']],
  ['a nested block first', 'storage raft { retry_join { path = "/no" a = "http://a/#{" } path = "/data" }', ['/data']],
  [
    'comments',
    '# storage "raft" { path = "/a" }\nstorage "raft" { /* path = "/b" */ // path = "/c"\npath="/data" }',
    ['/data'],
  ],
  ['a block without a path', 'storage "raft" {}\nseal "x" { path = "/no" }', []],
  ['another backend', 'storage "file" { path = "/no" }\nha_storage "raft" { path = "/no" }', []],
  ['a block that never ends', 'storage "raft" { /* path = "/no"', []],
])('finds the Raft path in %s', (_, config, paths) => expect(raftPathsIn(config)).toEqual(paths));
