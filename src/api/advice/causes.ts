/** The catalogue of causes. The `Cause` type, `kubectl raft explain` and docs/reference/causes.md come from it. */
import type { Reason } from '../reasons.ts';
import { logCauses } from './causes/logs.ts';
import { absenteeCauses, guardCauses, memberCauses } from './causes/members.ts';
import { networkCauses, reportCauses } from './causes/reports.ts';

/** By where the evidence is. No name is in two groups, or is also a reason. */
export const causeGroups = {
  members: { title: 'Members and pods', causes: memberCauses },
  absentees: { title: 'Pods that are not members', causes: absenteeCauses },
  guard: { title: 'Disruption guard', causes: guardCauses },
  reports: { title: 'Found by the plugin', causes: reportCauses },
  network: { title: 'Services and network policies', causes: networkCauses },
  logs: { title: 'Found in the log of a store', causes: logCauses },
} as const;

type Groups = typeof causeGroups;

/** The causes of one group, such as `CauseIn<'logs'>`. */
export type CauseIn<Group extends keyof Groups> = { [Each in Group]: keyof Groups[Each]['causes'] }[Group];

/** Why a finding exists: one of the catalogue, or else the reason of its condition, member or pod. */
export type Cause = Reason | CauseIn<keyof Groups>;
