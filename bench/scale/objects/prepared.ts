import { spawnSync } from 'node:child_process';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, renameSync, writeSync } from 'node:fs';
import { join } from 'node:path';

import { keyOf, podsEach } from './numbering.ts';
import { pod } from './pod.ts';
import { writeCertificates } from './secrets.ts';
import { statefulSet } from './stateful-set.ts';

/** All objects of one kind, serialized in advance. */
export interface Prepared {
  /** One watch event per line. */
  readonly json: Buffer;
  /** The same events in protobuf, which Go operators request. */
  readonly protobuf: Buffer;
  /** The line of each object. */
  readonly lines: ReadonlyMap<string, Buffer>;
}

const kinds = {
  pods: { each: podsEach, make: (index: number) => pod(Math.floor(index / podsEach), index % podsEach) },
  statefulsets: { each: 1, make: statefulSet },
} as const;

/** Writes the clusters' pods, StatefulSets and certificates, unless they exist. `frames` is the protobuf encoder. */
export function prepare(folder: string, clusters: number, frames: string, hasPvcs: boolean): string {
  const ready = join(folder, `${clusters}-clusters${hasPvcs ? '-with-pvcs' : ''}`);
  if (existsSync(ready)) return ready;
  const temporary = `${ready}.unfinished`;
  mkdirSync(temporary, { recursive: true });
  for (const [plural, { each, make }] of Object.entries(kinds)) {
    const json = join(temporary, `${plural}.json`);
    const file = openSync(json, 'w');
    for (let index = 0; index < clusters * each; index++) writeSync(file, lineOf('ADDED', make(index, hasPvcs)));
    closeSync(file);
    const [input, output] = [openSync(json, 'r'), openSync(join(temporary, `${plural}.protobuf`), 'w')];
    const { status } = spawnSync(frames, { stdio: [input, output, 'inherit'] });
    for (const open of [input, output]) closeSync(open);
    if (status !== 0) throw new Error(`${frames} exited with ${status}`);
  }
  writeCertificates(temporary, clusters);
  renameSync(temporary, ready);
  return ready;
}

export function readPrepared(folder: string, plural: keyof typeof kinds): Prepared {
  const json = readFileSync(join(folder, `${plural}.json`));
  const lines = new Map<string, Buffer>();
  for (let start = 0; start < json.length;) {
    const end = json.indexOf(10, start) + 1;
    const index = lines.size;
    const key = plural === 'pods' ? keyOf(Math.floor(index / podsEach), index % podsEach) : keyOf(index);
    lines.set(key, json.subarray(start, end));
    start = end;
  }
  return { json, protobuf: readFileSync(join(folder, `${plural}.protobuf`)), lines };
}

/** A watch event in JSON. */
export function lineOf(type: string, object: object): string {
  return `${JSON.stringify({ type, object })}\n`;
}
