import { expect, test } from '@jest/globals';

import { formatTime } from '../../src/ports/wall-time.ts';
import { certificate } from '../ports/self-signed.ts';
import { budgetOf, guard } from './execute/guarded-world.ts';
import { secret } from './fakes/objects.ts';
import { World } from './fakes/world.ts';

const [hour, day] = [3_600_000, 86_400_000];
const labels = '{namespace="store",name="arc",certificate="client"}';

/** A guarded store at rest, whose client certificate of 12 days expires in 25 hours. */
async function withCertificate() {
  const admin = { scheme: 'HTTPS', clientCertificateSecretRef: { name: 'client' }, pollInterval: '1h' };
  const world = World.healthy({ ...guard, admin });
  Object.assign(world.driver, { recheck: async () => ({ kind: 'unchanged' }) });
  const issue = (end: number) => {
    const { cert, key } = certificate({ notBefore: new Date(end - 12 * day), notAfter: new Date(end) });
    world.kube.put(secret('client', { 'tls.crt': cert, 'tls.key': key }));
  };
  const notAfter = world.clock.now().wall + 25 * hour;
  issue(notAfter);
  let wait = 0;
  /** Runs the reconciles that the operator schedules before `time`. */
  const runUntil = async (time: number) => {
    while (world.clock.now().wall + wait < time) {
      await world.clock.advance(wait);
      wait = await world.reconcile();
      world.budgets.process();
    }
  };
  await runUntil(notAfter - day - 1000);
  const ready = () => world.status().conditions?.find(({ type }) => type === 'Ready');
  const warnings = () => world.reasons.filter((reason) => reason.startsWith('Certificate'));
  return { world, notAfter, issue, runUntil, ready, warnings };
}

test('a certificate that is not renewed gets one warning, while the store stays Ready', async () => {
  const { world, notAfter, runUntil, ready, warnings } = await withCertificate();
  expect(await world.series()).toMatchObject({
    [`raftcluster_certificate_expiration_timestamp_seconds${labels}`]: notAfter / 1000,
    [`raftcluster_certificate_expiring${labels}`]: 0,
  });
  await runUntil(notAfter - 20 * hour);
  const message = expect.stringContaining(`The client certificate "test" expires at ${formatTime(notAfter)}.`);
  expect(ready()).toMatchObject({ status: 'True', reason: 'Healthy', message });
  expect(warnings()).toEqual(['CertificateExpiring']);
  expect(await world.series()).toMatchObject({ [`raftcluster_certificate_expiring${labels}`]: 1 });
  expect(budgetOf(world)).toEqual(['3 of 5']);
});

test('at its expiry the store is not Ready and the budget closes, whatever the poll interval, until it is renewed', async () => {
  const { world, notAfter, issue, runUntil, ready, warnings } = await withCertificate();
  await runUntil(notAfter + 4000);
  const message = expect.stringMatching(/^The client certificate "test" expired at /);
  expect(ready()).toMatchObject({ status: 'False', reason: 'AdminUnreachable', message });
  expect(warnings()).toEqual(['CertificateExpiring', 'CertificateExpired']);
  expect(budgetOf(world)).toEqual(['5 of 5']);
  issue(notAfter + 11 * day);
  await runUntil(notAfter + 120_000);
  expect(ready()).toMatchObject({ status: 'True', reason: 'Healthy', message: expect.not.stringContaining('certif') });
});
