import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { Container } from '../../../src/controller/observe/container.ts';
import { withheldFrom } from '../../../src/cli/discover/credentials.ts';
import type * as k8s from '../../../src/kube/models.ts';

const seeded = { seed: 1, numRuns: 300 };

test('a flag has the same value however it is written', async () => {
  await fc.assert(
    fc.property(fc.stringMatching(/^[\w/][-\w/.:,]{0,30}$/), fc.constantFrom('-', '--'), (value, dashes) => {
      const flag = `${dashes}cert-file`;
      const forms = [
        [`${flag}=${value}`],
        [flag, value, '--other'],
        [`${flag}=old`, `${flag}=${value}`, '--peer-cert-file=x', '--cert-file-mode=x'],
        ['sh', '-c', `exec etcd \\\n  ${flag} "${value}" \\\n  --other`],
        ['sh', '-c', `etcd ${flag}='${value}'; wait`],
        [`${flag}=$(FILE)`],
      ];
      for (const args of forms)
        expect(new Container({ args, env: [{ name: 'FILE', value }] }, {}).flag('cert-file')).toBe(value);
    }),
    seeded,
  );
});

test.each([
  [['-auth'], 'true'],
  [['-auth', '-other'], 'true'],
  [['sh', '-c', 'run -auth \\\n -other'], 'true'],
  [['-auth=false'], 'false'],
  [['-no-auth'], undefined],
])('the boolean flag in %j is %s', (args, expected) => expect(new Container({ args }, {}).flag('auth')).toBe(expected));

const whole = { name: 'v', secret: { secretName: 's' } };
const listed = { name: 'v', secret: { secretName: 's', items: [{ key: 'k', path: 'dir/file' }] } };
const projected = {
  name: 'v',
  projected: { sources: [{ secret: { name: 's', items: [{ key: 'k', path: 'file' }] } }] },
};
const mount = (mountPath: string, subPath?: string) => ({ volumeMounts: [{ name: 'v', mountPath, subPath }] });

test.each([
  ['a whole Secret', mount('/tls/'), whole, '/tls/k', true],
  ['listed items', mount('/tls'), listed, '/tls/dir/file', false],
  ['a projected volume', mount('/tls'), projected, '/tls//file', false],
  ['a subPath', mount('/etc/cert', 'k'), whole, '/etc/cert', false],
])('with %s, a path resolves to its key', (_, spec, volume, path, hasOtherKeys) => {
  const container = new Container(spec, { volumes: [volume] });
  expect(container.fileAt(path)).toEqual([{ kind: 'Secret', name: 's', key: 'k' }]);
  expect(container.fileAt('/tls-other/k')).toEqual([]);
  expect(container.references({ kind: 'Secret', name: 's', key: 'k' })).toBe(true);
  expect(container.references({ kind: 'Secret', name: 's', key: 'other' })).toBe(hasOtherKeys);
  expect(container.references({ kind: 'Secret', name: 'other', key: 'k' })).toBe(false);
});

test('a path or variable resolves only to keys that the container references', async () => {
  const small = fc.constantFrom('a', 'b', 'a/b');
  const path = fc
    .array(fc.constantFrom('a', 'b', '..', '.', ''), { maxLength: 4 })
    .map((parts) => `/${parts.join('/')}`);
  const key = fc.constantFrom('a', 'b');
  const secret = fc.record({ secretName: key, items: fc.array(fc.record({ key, path: small }), { maxLength: 2 }) });
  const spec = fc.record({
    volumeMounts: fc.array(fc.record({ name: key, mountPath: path, subPath: fc.option(small) }), { maxLength: 3 }),
    env: fc.array(fc.record({ name: key, valueFrom: fc.record({ secretKeyRef: fc.record({ name: key, key }) }) })),
    envFrom: fc.array(fc.record({ secretRef: fc.record({ name: key }) }), { maxLength: 1 }),
  });
  let files = 0;
  await fc.assert(
    fc.property(spec, fc.array(fc.record({ name: key, secret })), path, (given, volumes, file) => {
      const container = new Container(given as k8s.Container, { volumes });
      files += container.fileAt(file).length;
      const found = [...container.fileAt(file), ...container.filesNamed('a'), ...container.sourcesOf('a')];
      return found.every((source) => source.kind !== 'literal' && container.references(source));
    }),
    { ...seeded, numRuns: 1000 },
  );
  expect(files).toBeGreaterThan(20);
});

test('a variable resolves to a Secret through another variable', () => {
  const env = [
    { name: 'ROOT', valueFrom: { secretKeyRef: { name: 's', key: 'k' } } },
    { name: 'ALIAS', value: '$(ROOT)' },
    { name: 'LITERAL', value: 'text' },
  ];
  const container = new Container({ env, envFrom: [{ prefix: 'DB_', secretRef: { name: 'all' } }] }, {});
  expect(['ALIAS', 'LITERAL', 'DB_TOKEN', 'OTHER'].map((name) => container.sourcesOf(name))).toMatchObject([
    [{ kind: 'Secret', name: 's', key: 'k' }],
    [{ kind: 'literal', value: 'text' }],
    [{ kind: 'Secret', name: 'all', key: 'TOKEN' }],
    [],
  ]);
});

const variable = (name: string, key: string) => ({ env: [{ name: 'X', valueFrom: { secretKeyRef: { name, key } } }] });

test.each([
  ['references the key', variable('s', 'k'), false, false, true],
  ['references another key of the Secret', variable('s', 'other'), false, true, false],
  ['has the volume without mounting it', {}, false, true, false],
  ['belongs to a StatefulSet named with the credential', {}, true, true, true],
  ['belongs to another StatefulSet than the one named with it', {}, true, false, false],
])('a pod that %s', (_, container, isNamed, isOfNamedSet, isSent) => {
  const credential = { source: { kind: 'Secret', name: 's', key: 'k' }, value: 'v', isNamed } as const;
  for (const field of ['token', 'password', 'apiKey', 'privateKey']) {
    const withheld = withheldFrom({ containers: [container], volumes: [whole] }, isOfNamedSet, { [field]: credential });
    expect(withheld).toBe(isSent ? undefined : credential);
  }
});
