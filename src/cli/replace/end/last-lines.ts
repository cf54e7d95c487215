import type { Message } from '../../../api/advice/message.ts';
import { text } from '../../../api/advice/text.ts';
import { verbatim } from '../../io/layout.ts';
import type { Line } from '../../io/terminal.ts';
import type { Backup, OldVolume } from './kept-volumes.ts';

const guide = 'docs/guides/replace-member.md#the-old-volume';

/** What the last screen says about one old volume. */
export function oldVolumeLines(old: OldVolume, backup: Backup<Message> | undefined, isWide: boolean): readonly Line[] {
  const state = stateOf(old);
  if (!backup) return ['', state];
  const restore = isWide
    ? [`${state} To get it back as PVC ${backup.pvc}, run:`, verbatim(text`  ${backup.claim}`)]
    : [`${state} See ${guide}.`];
  const deletion = backup.delete === undefined ? [] : ['To delete it, run:', verbatim(text`  ${backup.delete}`)];
  return ['', ...restore, ...deletion];
}

function stateOf({ kind, name, hasLostData }: OldVolume): string {
  if (kind === 'backup' && hasLostData)
    return `The old data is on PersistentVolume ${name}. Keep it: it may have the only copy of the data whose loss you accepted.`;
  switch (kind) {
    case 'backup':
      return `The old data is on PersistentVolume ${name}.`;
    case 'uncompared':
      return `The old data is on PersistentVolume ${name}. Keep it: the new volume is not verified to have other storage.`;
    case 'reused':
      return `PersistentVolume ${name} holds the live data. Do not delete it or change its reclaim policy.`;
    case 'claimable':
      return `PersistentVolume ${name} is not a backup: a PVC uses it, or can take it.`;
    case 'deleted':
      return `The old PersistentVolume ${name} is deleted or being reclaimed, so there is no backup.`;
    case 'unread':
      return `PersistentVolume ${name} could not be read, so it is not verified as a backup.`;
  }
}
