import type { Scenario } from '../scenario.ts';
import { countedForEver, hearsOfItsEnd, learnerGone, neverStarted } from './members.ts';
import { receiverFrozen, takesEffectLater } from './no-quorum.ts';
import { comesBackOnOldData, losesItsData, plannedOntoOldData } from './old-data.ts';
import { passwordChanged } from './password.ts';

/** What only etcd does. */
export const etcdsOwn: readonly Scenario[] = [
  comesBackOnOldData,
  losesItsData,
  hearsOfItsEnd,
  neverStarted,
  learnerGone,
  takesEffectLater,
  receiverFrozen,
  passwordChanged,
  plannedOntoOldData,
  countedForEver,
];
