import { describe, expect, test } from '@jest/globals';

import { evidenceOf, findingOf } from '../../../src/api/advice/finding.ts';
import { restoreCommand } from '../../../src/api/advice/command.ts';
import { render, stepsIn } from '../../../src/api/advice/message.ts';
import { evidence, text } from '../../../src/api/advice/text.ts';
import { adviceOnFact, describeObserved, withAdvice } from '../../../src/membership/diagnose/advice/driver-facts.ts';
import type { DriverFact } from '../../../src/membership/model/driver-fact.ts';

type Row<Kind> = readonly [steps: string, data?: Omit<DriverFact & { readonly kind: Kind }, 'kind'>];

/** The kinds of the steps for every kind of fact. */
const rows: { readonly [Kind in DriverFact['kind']]: Row<Kind> } = {
  ConnectionClosed: [''],
  PlainConnectionClosed: ['EditSpec'],
  ServerUsesTls: ['EditSpec'],
  ServerLacksTls: ['EditSpec'],
  NotHttp: ['EditSpec'],
  CaUnknown: ['EditSpec'],
  ClientCertificateRejected: ['EditSpec'],
  ServerNameDiffers: ['EditSpec'],
  ServerCertificateExpired: ['ConfigureStore'],
  ClientCertificateMissing: ['EditSpec'],
  ClientCertificateUnreadable: ['EditSpec'],
  ClientPortUsesTls: ['EditSpec'],
  ClientPortStartsPlain: ['EditSpec'],
  ClientPortSilent: ['EditSpec'],
  PortWrong: ['EditSpec'],
  PortLoadBalanced: ['EditSpec'],
  PortMayBeGrpcOnly: ['EditSpec'],
  RestApiPortWrong: ['EditSpec'],
  ComparisonTimedOut: ['EditSpec'],
  TokenMissing: ['EditSpec'],
  TokenUnsendable: ['EditSpec'],
  TokenRejected: ['GrantAccess'],
  TokenNotRenewable: ['GrantAccess'],
  StandbyRedirects: ['GrantAccess EditSpec'],
  PasswordMissing: ['EditSpec'],
  LoginRequired: ['EditSpec'],
  PasswordRejected: ['GrantAccess'],
  PasswordOrPermissionWrong: ['GrantAccess', { permission: 'status' }],
  CredentialsDiffer: ['GrantAccess', { settings: ['USER', 'PASSWORD'] }],
  RootRoleMissing: ['GrantAccess'],
  CommonNameRejected: ['EditSpec'],
  PolicyDenies: ['GrantAccess', { page: 'docs/stores/vault.md' }],
  AuthMethodDenies: ['GrantAccess'],
  RoleDenies: ['GrantAccess', { role: 'operator', identity: 'an account' }],
  ApiKeyRejected: ['EditSpec'],
  ApiKeyForbidden: ['EditSpec'],
  AccountUserMissing: ['GrantAccess'],
  AccountUserRefused: ['GrantAccess'],
  AccountUsersUnusable: ['GrantAccess'],
  GatewayOff: ['ConfigureStore'],
  GatewayRefused: ['ConfigureStore'],
  HostRefused: ['ConfigureStore'],
  RateLimited: ['ConfigureStore'],
  AuditMayFail: [''],
  NodeIdNotSent: ['ConfigureStore'],
  StreamsUnclustered: [''],
  VersionTooOld: ['UpgradeStore', { oldest: '3.5' }],
  VersionCannotRemove: ['UpgradeStore', { versions: '2.15' }],
  InterestRetention: ['MoveReplicas'],
  SettingUnverified: ['MoveReplicas'],
  UniqueTag: ['MoveReplicas'],
};

describe.each(Object.entries(rows))('%s', (kind, [kinds, data]) => {
  const advice = adviceOnFact({ kind, ...data } as DriverFact, 'db');
  const steps = stepsIn(advice);

  test(`has the steps [${kinds}], which a status can hold`, () => {
    expect(steps.map(({ command }) => restoreCommand(command)?.kind).join(' ')).toBe(kinds);
    expect(steps.filter(({ risk }) => risk !== 'Changes')).toEqual([]);
  });

  test('is whole sentences', () => expect(render(advice)).toMatch(/^[A-Z](?!.*undefined).*[^.]\.$/));
});

test.each(['CaUnknown', 'ClientCertificateRejected'] as const)('%s with a CA in the spec may be a rotation', (kind) =>
  expect(stepsIn(adviceOnFact({ kind, hasCa: true }, 'db')).map(({ condition }) => condition)).toEqual([
    undefined,
    'If the CA was just replaced',
  ]),
);

test('a step stands outside of the quotation', () => {
  const message = withAdvice(text`${evidence('pod a', 'HTTP 401')}.`, { kind: 'TokenMissing' }, 'db');
  const finding = findingOf({ source: 'Pod', cause: 'PodUnread', subjects: [] }, message);
  expect(evidenceOf(finding).map((each) => each.text)).toEqual(['HTTP 401']);
  expect(finding.steps).toMatchObject([{ command: { kind: 'EditSpec', namespace: 'db' } }]);
});

test('a message without a fact gets no advice', () => {
  expect(withAdvice('It failed.', undefined, 'db')).toBe('It failed.');
  expect(describeObserved({ message: 'HTTP 500' }, 'db')).toBe('HTTP 500');
});

test('one line leaves its last full stop to the caller', () =>
  expect(describeObserved({ message: 'HTTP 404', fact: { kind: 'PortWrong', setting: 'PORT' } }, 'db')).toBe(
    'HTTP 404. Set spec.admin.port to PORT',
  ));
