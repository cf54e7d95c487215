import { sentences } from '../../api/advice/text.ts';
import { parseTime } from '../../ports/wall-time.ts';
import { symptom } from '../model/explanation.ts';
import { memberOfPod } from '../model/identity.ts';
import type { DataPolicy } from './data-policy.ts';
import { logOnlyPolicy } from './log-only.ts';

/**
 * Members write files outside the log. The store counts the grace period of an unpublished file from its last
 * modification, which the operator cannot see, so none may be left at the removal.
 */
export const filesPolicy: DataPolicy = {
  ...logOnlyPolicy,
  stopRisks: ({ name, uid }, isVolatile, { facts, raft, settings }) => {
    const id = memberOfPod(name, raft.configuration, settings)?.id ?? '';
    const storage = facts.storage?.get(uid);
    // A reader leaves the cluster when it stops. If it then fails to start, only its pod spec shows its role.
    const keepsNothing =
      (storage?.kind === 'volatile' && storage.keepsNoData === true) ||
      raft.views.some(({ view }) => view.keepsNoData?.has(id));
    if (!isVolatile || keepsNothing) return [];
    return [
      { of: ['files'], message: 'The pod may hold the only copy of files that it has not published.', isLasting: true },
    ];
  },
  removalWarning: ({ id, name }, { raft }) =>
    raft.leader?.view.mayHoldUnpublished?.has(id) === true
      ? sentences(
          `${name} may hold unpublished files, which the store may delete as soon as it is removed.`,
          symptom({ kind: 'FilesUnpublished' }),
        )
      : undefined,
  expiryOf: (id, { state, now }, late) => {
    const writers = state.leader?.view.mayHoldUnpublished;
    if (!late) return writers?.has(id) === true ? now.wall : undefined;
    // The store no longer says whether this member was a writer, so any voter counts if the remaining ones do.
    const isAtRisk = late.suffrage === undefined && writers !== undefined;
    return isAtRisk ? (parseTime(late.finishedAt) ?? now.wall) : undefined;
  },
};
