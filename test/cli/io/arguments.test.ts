import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { parseSecret, parseTargets, resolveSwitches } from '../../../src/cli/io/arguments.ts';
import { CommandError } from '../../../src/cli/io/outcome.ts';

const seeded = { seed: 1, numRuns: 300 };
const name = fc.stringMatching(/^[a-z0-9]([-a-z0-9]{0,20}[a-z0-9])?$/);
const spelling = fc.constantFrom(
  'sts',
  'STS',
  'statefulset',
  'StatefulSet',
  'statefulsets',
  'statefulset.apps',
  'statefulsets.v1.apps',
);

test('every spelling that kubectl accepts names the same StatefulSet', async () => {
  await fc.assert(
    fc.property(name, spelling, (set, kind) => {
      for (const words of [[`${kind}/${set}`], [kind, set], [` ${kind}/${set}\r`], [`${kind}/${set}`, `sts/${set}`]])
        expect(parseTargets(words, 'RaftCluster')).toEqual({ kind: 'StatefulSet', names: [set] });
    }),
    seeded,
  );
});

test.each([['etcd'], ['raft/etcd'], ['raft etcd'], ['raftcluster.raftcluster.dev/etcd']])(
  '%s is a RaftCluster',
  (line) => {
    expect(parseTargets(line.split(' '), 'RaftCluster')).toEqual({ kind: 'RaftCluster', names: ['etcd'] });
  },
);

test.each([
  ['pod/etcd-0', 'is not a StatefulSet or a RaftCluster'],
  ['demo/etcd', '-n NAMESPACE'],
  ['sts/', 'not a valid StatefulSet name'],
  ['sts/../secrets', 'not a valid StatefulSet name'],
  ['sts/Etcd', 'lower-case'],
  ['sts/a b', 'not both'],
])('%s is rejected with its cause', (line, cause) => {
  expect(() => parseTargets(line.split(' '), 'RaftCluster')).toThrow(cause);
});

test('arbitrary text yields valid names or an error message', async () => {
  const word = fc.oneof(
    fc.string(),
    fc.string().map((text) => `sts/${text}`),
  );
  await fc.assert(
    fc.property(fc.array(word, { minLength: 1, maxLength: 3 }), (words) => {
      let names: readonly string[];
      try {
        ({ names } = parseTargets(words, 'StatefulSet'));
      } catch (error) {
        return error instanceof CommandError;
      }
      return names.every((each) => /^[a-z0-9][-a-z0-9.]*$/.test(each));
    }),
    seeded,
  );
});

test('a Secret is read with or without its kind and key', async () => {
  await fc.assert(
    fc.property(name, fc.stringMatching(/^[-.\w]{1,20}$/), (secret, key) => {
      expect(parseSecret(`secret/${secret}`, '--flag')).toEqual({ flag: '--flag', name: secret });
      for (const text of [`${secret}:${key}`, `secret/${secret}:${key} `, `Secret/${secret}/${key}`])
        expect(parseSecret(text, '--flag')).toEqual({ flag: '--flag', name: secret, key });
    }),
    seeded,
  );
});

test('an error does not quote a credential passed as a Secret name', () => {
  expect(() => parseSecret('hvs.CAESIcanary', '--token-secret')).toThrow(
    /^--token-secret takes the name of a Secret, as NAME or NAME:KEY\.$/,
  );
});

test.each([
  ['--dry-run=client a', '--dry-run a'],
  ['--dry-run=server', '--dry-run'],
  ['--dry-run --dry-run=none a', 'a'],
  ['--yes --yes=false', ''],
  ['--yes=false --yes=true --pod=false', '--yes --pod=false'],
])('"%s" means "%s"', (line, meaning) =>
  expect(resolveSwitches(line.split(' '), new Set(['--dry-run', '--yes'])).join(' ')).toBe(meaning),
);
