import { existsSync, readFileSync, writeFileSync } from 'node:fs';

/** One `scene.show()`: the section `## 14a: no such StatefulSet` of a golden file. */
export interface Snapshot {
  /** The scenario's ID. Its snapshots are stored in the order in which it takes them. */
  readonly id: string;
  /** For the reviewer. It is not compared. */
  readonly label: string;
  readonly text: string;
}

export function readSnapshots(file: string): readonly Snapshot[] {
  const sections = existsSync(file) ? readFileSync(file, 'utf8').split(/^## /m).slice(1) : [];
  return sections.map((section) => {
    const [, id = '', label = '', text = ''] = /^(.*?): (.*?)\n(.*)$/s.exec(section) ?? [];
    return { id, label, text: text.trim() };
  });
}

/** Replaces the snapshots of one scenario. Synchronous, because concurrent scenarios share the file. */
export function writeSnapshots(file: string, id: string, snapshots: readonly Snapshot[]): void {
  const all = [...readSnapshots(file).filter((snapshot) => snapshot.id !== id), ...snapshots];
  const sorted = all.toSorted((a, b) => a.id.localeCompare(b.id, 'en', { numeric: true }));
  writeFileSync(file, sorted.map((each) => `## ${each.id}: ${each.label}\n${each.text}\n`).join('\n'));
}
