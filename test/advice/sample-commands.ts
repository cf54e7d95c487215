/** A command of every kind. A new kind is included by itself, and only a new name needs a sample. */
import { globSync } from 'node:fs';
import { join } from 'node:path';

import type { Command, CommandKind } from '../../src/api/advice/command.ts';

const folder = join(import.meta.dirname, '../../src/api/advice/commands');

const modules = await Promise.all(globSync(`${folder}/**/*.ts`).map(async (path) => (await import(path)) as object));

const entries = modules
  .flatMap((module) => Object.entries<Readonly<Record<string, object>>>({ ...module }))
  .flatMap(([name, table]) => (name.endsWith('Commands') ? Object.entries(table) : []));

/** With a repeat for a kind that has two builders. One table may include another. */
export const kinds = entries
  .filter(([kind, builder], index) => entries.findIndex((each) => each[0] === kind && each[1] === builder) === index)
  .map(([kind]) => kind as CommandKind);

export const sampleNamespace = 'paste';

/** With its switches off and on. `suffix` ends each name that comes from a cluster, a store or a user. */
export function samplesOf(kind: CommandKind, suffix = ''): readonly Command[] {
  return [false, true].map((isOn) => {
    const names: Readonly<Record<string, unknown>> = {
      ...namesWith(suffix, isOn),
      ...(['ShowInitLog', 'ShowPreviousLog'].includes(kind) && { values: [`init${suffix}`] }),
      kind,
    };
    return new Proxy(names, {
      get(_, name: string) {
        if (name in names) return names[name];
        if (/^(is|has|needs)[A-Z]/.test(name)) return isOn;
        throw new Error(`${kind} needs a sample of "${name}" in test/advice/sample-commands.ts`);
      },
    }) as unknown as Command;
  });
}

function namesWith(suffix: string, isOn: boolean) {
  const named = (name: string) => name + suffix;
  const place = { namespace: named(sampleNamespace), pod: named('db-1'), container: named('store') };
  return {
    ...place,
    raftCluster: named('db'),
    statefulSet: named('db'),
    service: named('db'),
    selector: { app: named('db') },
    deployment: named('operator'),
    pods: [named('db-1')],
    pvc: named('data-db-1'),
    pvcs: [named('data-db-1'), named('wal-db-1')],
    pvcReferences: [named('pvc/data-db-1')],
    overrides: isOn ? [named('db-1'), named('data-db-1')] : [],
    volume: named('volume'),
    uid: named('uid'),
    secret: named('token'),
    name: named('db-1'),
    names: [named('db-1')],
    member: named('8e9e05c52164694d'),
    address: named('http://db-0.db:8200'),
    peerUrl: named('http://db-1.db:2380'),
    values: ['a', 'b', 'c'].map(named),
    labelSelector: named('app=operator'),
    store: [named('sts/db')],
    flags: [named('--token-secret=token')],
    request: {
      storageClassName: named('fast'),
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Gi' } },
    },
    replicas: 3,
    // The source chooses these.
    entry: 'context',
    folder: 'guard',
    label: 'label',
    login: 'token',
    program: 'vault',
    spec: { scaleDownGuard: 'Enforce' },
    type: 'pod',
    verb: ['status'],
  };
}
