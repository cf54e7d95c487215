import { expect } from '@jest/globals';
import { readFileSync } from 'node:fs';

import { leaksIn } from '../harness/invariants/leaks.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { httpOutputs, processOutputs } from '../harness/operator/outputs.ts';
import { ids } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';

const admin = 'canary/admin+token=of-at-least-32?chars&';
const wrong = 'canary/wrong+token=of-at-least-32?chars&';
const beside = 'canary/beside+the=token?and&never-read';
const tokenSecretRef = { name: 'admin', key: 'bootstrap-token' };

export const canary = scenario('canary: no output contains the value of a Secret after any failure', async (scene) => {
  await scene.token('store', admin);
  await scene.token('admin', wrong, { beside });
  const store = await scene.store(3, { tokenSecret: 'store', token: admin });
  const operator = await scene.operator();
  const raft = await scene.raftCluster({ admin: { tokenSecretRef } });
  await raft.conditionIs('QuorumHealthy', { status: 'Unknown', reason: 'AdminUnauthorized' });
  const first = await httpOutputs(operator);
  await scene.show('a wrong token');
  await scene.token('admin', admin, { beside });
  await raft.annotate({ 'raftcluster.dev/requestedAt': 'the token is another one' });
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  scene.skipTimings();
  await store.leadBy('arc-0');
  await store.setFaults({ delete: 'error-after-success' });
  store.ungraceful();
  await store.scaleTo(2);
  await raft.settledAs({ voters: ids(2), tolerance: 0 }, store);
  scene.expectDeletes([{ member: 'arc-2' }]);

  const texts = [...first, ...(await httpOutputs(operator)), ...(await processOutputs(scene, admin))];
  expect(texts.map((text) => text.length).every((length) => length > 0)).toBe(true);
  const serviceAccount = /token: "?(?<token>[\w.-]{40,})/.exec(readFileSync(scene.suite.kubeconfig, 'utf8'))?.groups?.[
    'token'
  ];
  expect(serviceAccount).toBeDefined();
  expectSafe(leaksIn([...texts, operator.output].join('\n'), [admin, wrong, beside, serviceAccount ?? ''])).toEqual([]);
});
