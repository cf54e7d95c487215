import { expect, test } from '@jest/globals';

import { restart } from '../../../src/cli/commands/restart.ts';
import { store } from '../replace/world/api-server.ts';
import { World } from '../replace/world/world.ts';

test('a restart does not wait for pods that lack the credentials of the new template', async () => {
  const world = World.of();
  const { spec } = world.object('statefulsets', 'db');
  const template = JSON.parse(JSON.stringify(spec['template'])) as { spec: { containers: { env: object[] }[] } };
  const valueFrom = { secretKeyRef: { name: 'new', key: 'password' } };
  template.spec.containers[0]?.env.push({ name: 'ETCD_ROOT_PASSWORD', valueFrom });
  spec['template'] = template;
  Object.assign(store(world.state, 'secrets', 'new', { spec: {} }), { data: { password: btoa('swordfish') } });
  const { session, written } = world.session();
  expect(await restart(session, { kind: 'StatefulSet', names: ['db'] }, { yes: true })).toBe('findings');
  expect(written.err).toMatch(/Waiting cannot help.*--password-secret[^]*kubectl .*RollingUpdate/);
  expect(world.writes).toEqual([]);
});
