import type { Immovable } from '../../membership/model/user-command.ts';
import { isObject } from '../common/json.ts';
import { displayName } from './names.ts';
import type { ServerReport, Stream } from './report.ts';
import { limitsRetentionCommand } from './stream-commands.ts';
import type { StreamAddress } from './stream-commands.ts';

const sourceSettings = ['name', 'opt_start_seq', 'opt_start_time', 'filter_subject', 'subject_transforms'];

/**
 * The settings with which the search in `test/e2e/nats-search` has moved streams without loss. A setting that has a list
 * may only take those values. To add one, make the search draw it and use it.
 */
export const verifiedSettings: ReadonlyMap<string, readonly string[] | undefined> = new Map([
  ['retention', ['limits', 'workqueue']],
  ['storage', ['file', 'memory']],
  ['discard', ['old', 'new']],
  ['compression', ['none', 's2']],
  ...[
    ['name', 'description', 'metadata', 'subjects', 'num_replicas', 'placement.tags', 'placement.cluster'],
    ['max_msgs', 'max_msgs_per_subject', 'max_bytes', 'max_age', 'max_msg_size', 'discard_new_per_subject'],
    ['max_consumers', 'consumer_limits', 'duplicate_window', 'first_seq', 'subject_transform', 'republish'],
    ['sealed', 'deny_delete', 'deny_purge', 'allow_rollup_hdrs', 'allow_direct', 'mirror_direct'],
    ['allow_msg_ttl', 'subject_delete_marker_ttl', 'allow_atomic'],
    sourceSettings.flatMap((name) => [`mirror.${name}`, `sources.${name}`]),
  ]
    .flat()
    .map((name) => [name, undefined] as const),
]);

/** Why an evacuation must not include the stream. Undefined if it may. */
export function immovableBecause(
  address: StreamAddress,
  replicas: readonly Stream[],
  reports: readonly ServerReport[],
): Immovable | undefined {
  // A new replica discards every message that arrives before the consumers have been placed on its server.
  if (replicas.some(({ config }) => config['retention'] === 'interest'))
    return {
      cause: 'NATS loses messages when an interest stream gets a new replica',
      fact: { kind: 'InterestRetention' },
      losesData: true,
      command: limitsRetentionCommand(address),
    };
  const unverified = firstUnverified(replicas);
  if (unverified !== undefined)
    return {
      cause: `a move with ${unverified} is not known to be safe`,
      fact: { kind: 'SettingUnverified' },
    };
  if (!reports.some(({ holdings }) => holdings.config.unique_tag !== undefined)) return undefined;
  return { cause: 'with unique_tag, NATS could drop a replica', fact: { kind: 'UniqueTag' } };
}

type Setting = readonly [name: string, value: unknown];

/**
 * The settings that are in use. A newer server may report a setting that is off. This runs for every replica of every
 * stream, so it builds no intermediate lists.
 */
export function streamSettingsOf(config: Readonly<Record<string, unknown>>): readonly Setting[] {
  const settings: Setting[] = [];
  for (const name in config) {
    const value = config[name];
    if (!isInUse(value)) continue;
    if (name !== 'placement' && name !== 'mirror' && name !== 'sources') settings.push([name, value]);
    else
      for (const each of Array.isArray(value) ? value : [value])
        for (const [key, own] of Object.entries(each ?? {})) if (isInUse(own)) settings.push([`${name}.${key}`, own]);
  }
  return settings;
}

function isInUse(value: unknown): boolean {
  if (Array.isArray(value)) return value.length > 0;
  return isObject(value) ? Object.keys(value).length > 0 : Boolean(value);
}

function firstUnverified(replicas: readonly Stream[]): string | undefined {
  for (const { config } of replicas)
    for (const [name, value] of streamSettingsOf(config)) {
      if (!verifiedSettings.has(name)) return `the setting ${displayName(name)}`;
      const allowed = verifiedSettings.get(name);
      if (!allowed) continue;
      // `String` throws for an object with a key named `toString`.
      const text = typeof value === 'string' ? value : JSON.stringify(value);
      if (!allowed.includes(text)) return `${name} ${displayName(text)}`;
    }
  return undefined;
}
