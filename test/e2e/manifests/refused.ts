import type { Change } from './manifest.ts';
import { sets } from './manifest.ts';
import { credentials } from './refused-credentials.ts';
import { disruptionGuards } from './refused-guards.ts';
import { sizes } from './refused-sizes.ts';

/** A spec that nobody may store: the field that the answer names, and a part of what it says about it. */
export interface Refused {
  readonly what: string;
  readonly change: Change;
  readonly field: string;
  readonly says: string;
}

const set = 'arc-writer';

const member = (fields: Change): Change => ({ members: [{ statefulSet: set, ...fields }] });

const stores: readonly Refused[] = [
  { what: 'no store', change: { store: undefined }, field: 'spec.store', says: 'Required value' },
  { what: 'a store without type', change: { store: { type: undefined } }, field: 'spec.store.type', says: 'Required' },
  { what: 'an unknown store', change: { store: { type: 'Consul' } }, field: 'spec.store.type', says: 'values: "Arc"' },
];

const members: readonly Refused[] = [
  { what: 'no members', change: { members: undefined }, field: 'spec.members', says: 'Required value' },
  { what: 'null members', change: { members: null }, field: 'spec.members', says: 'Required value' },
  { what: 'an empty list of members', change: { members: [] }, field: 'spec.members', says: 'at least 1 items' },
  { what: '17 sets', change: { members: sets(17) }, field: 'spec.members', says: 'must have at most 16 items' },
  {
    what: 'a set named twice',
    change: { members: [{ statefulSet: set }, { statefulSet: set }] },
    field: 'spec.members[1]',
    says: 'Duplicate value',
  },
  {
    what: 'a member without statefulSet',
    change: { members: [{ memberId: '{pod}' }] },
    field: 'spec.members[0].statefulSet',
    says: 'Required value',
  },
  ...['', 'Arc-Writer', 'arc.writer', '-arc', 'arc-', 'arc/writer'].map((statefulSet) => ({
    what: `a set named "${statefulSet}"`,
    change: member({ statefulSet }),
    field: 'spec.members[0].statefulSet',
    says: 'must be the name of a StatefulSet in this namespace',
  })),
  {
    what: 'a set name of 53 characters',
    change: member({ statefulSet: 'a'.repeat(53) }),
    field: 'spec.members[0].statefulSet',
    says: 'may not be more than 52',
  },
  {
    what: 'a number for a set name',
    change: member({ statefulSet: 5 }),
    field: 'spec.members[0].statefulSet',
    says: 'must be of type string',
  },
];

const memberIds: readonly Refused[] = [
  ...['arc', '{statefulSet}', '{namespace}'].map((memberId) => ({
    what: `memberId ${memberId}`,
    change: member({ memberId }),
    field: 'spec.members[0].memberId',
    says: 'must contain {pod} or {ordinal}',
  })),
  ...['{node}', '{Pod}', '{pod', 'arc {pod}', '{{pod}}', '{pod}/0'].map((memberId) => ({
    what: `memberId ${memberId}`,
    change: member({ memberId }),
    field: 'spec.members[0].memberId',
    says: 'placeholders {pod}, {statefulSet}, {ordinal} and {namespace}',
  })),
  {
    what: 'a memberId of 254 characters',
    change: member({ memberId: `{pod}${'a'.repeat(249)}` }),
    field: 'spec.members[0].memberId',
    says: 'may not be more than 253',
  },
  {
    what: 'two sets whose members share their ids',
    change: {
      members: [
        { statefulSet: 'a', memberId: 'arc-{ordinal}' },
        { statefulSet: 'b', memberId: 'arc-{ordinal}' },
      ],
    },
    field: 'spec.members',
    says: 'add {pod} or {statefulSet} to memberId',
  },
];

const ordinals: readonly Refused[] = [
  { what: 'a negative ordinal', ordinals: [-1], at: '[0]', says: 'greater than or equal to 0' },
  { what: 'an ordinal beyond int32', ordinals: [2 ** 31], at: '[0]', says: 'less than or equal to 2147483647' },
  { what: 'a text for an ordinal', ordinals: ['0'], at: '[0]', says: 'must be a whole number, without quotes' },
  { what: 'an ordinal named twice', ordinals: [0, 0], at: '[1]', says: 'Duplicate value' },
  { what: '65 ordinals', ordinals: Array.from({ length: 65 }, (_, i) => i), at: '', says: 'at most 64 items' },
].map(({ what, ordinals: protectedOrdinals, at, says }) => ({
  what,
  change: member({ protectedOrdinals }),
  field: `spec.members[0].protectedOrdinals${at}`,
  says,
}));

const adminFields: readonly Refused[] = [
  { what: 'port 0', change: { port: 0 }, field: 'port', says: 'greater than or equal to 1' },
  { what: 'port 65536', change: { port: 65_536 }, field: 'port', says: 'less than or equal to 65535' },
  {
    what: 'a text for a port',
    change: { port: '8000' },
    field: 'port',
    says: 'must be a whole number, without quotes',
  },
  { what: 'scheme http', change: { scheme: 'http' }, field: 'scheme', says: 'supported values: "HTTP", "HTTPS"' },
  ...['caSecretRef', 'caConfigMapRef', 'clientCertificateSecretRef', 'serverName'].map((field) => ({
    what: `${field} without HTTPS`,
    change: { [field]: field === 'serverName' ? 'arc.example.com' : { name: 'tls' } },
    field,
    says: `set spec.admin.scheme to HTTPS, or remove ${field}`,
  })),
  {
    what: 'a CA in both a Secret and a ConfigMap',
    change: { scheme: 'HTTPS', caSecretRef: { name: 'ca' }, caConfigMapRef: { name: 'ca' } },
    field: 'caConfigMapRef',
    says: 'cannot be used together with caSecretRef',
  },
  {
    what: 'a server name with another placeholder',
    change: { scheme: 'HTTPS', serverName: '{ordinal}.etcd.svc' },
    field: 'serverName',
    says: 'such as arc.example.com or {pod}.etcd.default.svc',
  },
  {
    what: 'a user without a password',
    change: { username: 'operator' },
    field: 'username',
    says: 'add passwordSecretRef, or remove username',
  },
  {
    what: 'a token and a password',
    change: { tokenSecretRef: { name: 'token' }, passwordSecretRef: { name: 'root' } },
    field: 'passwordSecretRef',
    says: 'cannot be used together with tokenSecretRef',
  },
  {
    what: 'a password for Arc',
    change: { passwordSecretRef: { name: 'root' } },
    field: 'passwordSecretRef',
    says: 'is not supported for Arc',
  },
  {
    what: 'a CA without name',
    change: { scheme: 'HTTPS', caSecretRef: {} },
    field: 'caSecretRef.name',
    says: 'Required value',
  },
  {
    what: 'a URL for a server name',
    change: { scheme: 'HTTPS', serverName: 'https://arc.example.com' },
    field: 'serverName',
    says: 'without scheme or port',
  },
  {
    what: 'a token without name',
    change: { tokenSecretRef: { key: 'token' } },
    field: 'tokenSecretRef.name',
    says: 'Required value',
  },
  {
    what: 'a server name of 254 characters',
    change: { scheme: 'HTTPS', serverName: 'a'.repeat(254) },
    field: 'serverName',
    says: 'may not be more than 253',
  },
  ...['caSecretRef', 'tokenSecretRef'].flatMap((ref) => [
    {
      what: `a Secret of another namespace in ${ref}`,
      change: { scheme: 'HTTPS', [ref]: { name: 'other/secret' } },
      field: `${ref}.name`,
      says: 'must be the name of a Secret in this namespace',
    },
    {
      what: `a name of 254 characters in ${ref}`,
      change: { scheme: 'HTTPS', [ref]: { name: 'a'.repeat(254) } },
      field: `${ref}.name`,
      says: 'may not be more than 253',
    },
    {
      what: `a key with a slash in ${ref}`,
      change: { scheme: 'HTTPS', [ref]: { name: 'secret', key: 'a/b' } },
      field: `${ref}.key`,
      says: 'must be a key of the Secret',
    },
    {
      what: `a key of 254 characters in ${ref}`,
      change: { scheme: 'HTTPS', [ref]: { name: 'secret', key: 'a'.repeat(254) } },
      field: `${ref}.key`,
      says: 'may not be more than 253',
    },
  ]),
  ...['5', '', '500ms', '1.5s', '-5s', '5 s', '1d', '0s', '31s', '1m', '99999h99999h'].map((requestTimeout) => ({
    what: `requestTimeout "${requestTimeout}"`,
    change: { requestTimeout },
    field: 'requestTimeout',
    says: 'must be a duration from 1s to 30s in whole hours, minutes and seconds, such as 5s',
  })),
  {
    what: 'a number for a duration',
    change: { requestTimeout: 5 },
    field: 'requestTimeout',
    says: 'must be a duration from 1s to 30s in whole hours, minutes and seconds, such as 5s',
  },
  ...[
    { what: 'a Secret named by digits', change: { tokenSecretRef: { name: 12_345 } }, field: 'tokenSecretRef.name' },
    { what: 'a key of digits', change: { tokenSecretRef: { name: 'a', key: 1 } }, field: 'tokenSecretRef.key' },
    { what: 'a user named by digits', change: { username: 1234 }, field: 'username' },
    { what: 'a number for a server name', change: { scheme: 'HTTPS', serverName: 10 }, field: 'serverName' },
  ].map((row) => ({ ...row, says: 'must be of type string' })),
  ...['14s', '121s', '2m1s'].map((removeTimeout) => ({
    what: `removeTimeout ${removeTimeout}`,
    change: { removeTimeout },
    field: 'removeTimeout',
    says: 'from 15s to 120s',
  })),
  ...['9s', '61m'].map((pollInterval) => ({
    what: `pollInterval ${pollInterval}`,
    change: { pollInterval },
    field: 'pollInterval',
    says: 'from 10s to 1h',
  })),
].map(({ what, change, field, says }) => ({ what, change: { admin: change }, field: `spec.admin.${field}`, says }));

const removalFields: readonly Refused[] = [
  { what: 'mode Auto', change: { mode: 'Auto' }, field: 'mode', says: 'supported values: "Automatic", "Observe"' },
  { what: 'a delay of 9s', change: { delay: '9s' }, field: 'delay', says: 'from 10s to 1h' },
  { what: 'a delay of 3601s', change: { delay: '3601s' }, field: 'delay', says: 'from 10s to 1h' },
  { what: 'minVoters 0', change: { minVoters: 0 }, field: 'minVoters', says: 'greater than or equal to 1' },
  { what: 'minVoters 16', change: { minVoters: 16 }, field: 'minVoters', says: 'less than or equal to 15' },
  { what: 'maxPerHour 0', change: { maxPerHour: 0 }, field: 'maxPerHour', says: 'greater than or equal to 1' },
  { what: 'a text for minVoters', change: { minVoters: '3' }, field: 'minVoters', says: 'without quotes' },
  { what: 'a text for maxPerHour', change: { maxPerHour: '8' }, field: 'maxPerHour', says: 'without quotes' },
  { what: 'a number for a delay', change: { delay: 60 }, field: 'delay', says: 'such as 60s' },
  { what: 'lostDisks Yes', change: { lostDisks: 'Yes' }, field: 'lostDisks', says: '"Keep", "Remove"' },
  { what: 'lost disks of Arc', change: { lostDisks: 'Keep' }, field: 'lostDisks', says: 'only supported for Etcd' },
  { what: 'maxPerHour 17', change: { maxPerHour: 17 }, field: 'maxPerHour', says: 'less than or equal to 16' },
].map(({ what, change, field, says }) => ({
  what,
  change: { removal: change },
  field: `spec.removal.${field}`,
  says,
}));

const decommissions: readonly Refused[] = [
  { what: 'an id declared gone twice', ids: ['a', 'a'], at: '[1]', says: 'Duplicate value' },
  { what: 'an empty id', ids: [''], at: '[0]', says: 'must be a member ID' },
  { what: 'an id of digits', ids: [8_211_156_064_320_000], at: '[0]', says: 'must be of type string' },
  { what: 'an id with a space', ids: ['arc 0'], at: '[0]', says: 'without spaces' },
  { what: 'an id of 257 characters', ids: ['a'.repeat(257)], at: '[0]', says: 'may not be more than 256' },
  { what: '65 ids', ids: sets(65).map(({ statefulSet }) => statefulSet), at: '', says: 'at most 64 items' },
].map(({ what, ids, at, says }) => ({
  what,
  change: { decommission: ids },
  field: `spec.decommission${at}`,
  says,
}));

export const refused: readonly Refused[] = [
  ...stores,
  ...members,
  ...memberIds,
  ...ordinals,
  ...adminFields,
  ...removalFields,
  ...decommissions,
  {
    what: 'a REST API of Arc',
    change: { admin: { restApi: {} } },
    field: 'spec.admin.restApi',
    says: 'only supported for Weaviate',
  },
  ...sizes,
  ...credentials,
  { what: 'a guard of another kind', change: { scaleDownGuard: 'On' }, field: 'spec.scaleDownGuard', says: 'Enforce' },
  ...disruptionGuards,
  { what: 'a text for suspend', change: { suspend: 'yes' }, field: 'spec.suspend', says: 'must be of type boolean' },
];
