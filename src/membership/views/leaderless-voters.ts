import type { ReadFailure } from '../model/evidence.ts';
import { knownMembers, nameOf, podOfMember } from '../model/identity.ts';
import type { Facts, PodFacts } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';
import { isSilent, whyNotRunning } from './not-running.ts';
import type { NotRunning } from './not-running.ts';
import { quorumOf } from './quorum.ts';
import { reportsNoData } from './presumed-voters.ts';
import type { RaftState } from './raft-state.ts';

/** What is known of each voter, by ID, while there is no leader. No action rests on this alone. */
export interface LeaderlessVoters extends Pick<RaftState, 'configuration' | 'voters' | 'quorum' | 'absentVoters'> {
  /** A member shows the configuration. Otherwise the voters are the last known ones. */
  readonly isShown: boolean;
  readonly notRunning: ReadonlyMap<string, NotRunning>;
  /** The pods that run according to Kubernetes, but do not respond. */
  readonly silent: ReadonlyMap<string, PodFacts>;
  readonly sealed: readonly string[];
  readonly removed: readonly string[];
  /** Their pods report that they have no data. */
  readonly empty: readonly string[];
  readonly responding: readonly string[];
  /** Responding voters that report that they have no leader. */
  readonly withoutLeader: readonly string[];
  /** The voters that would have to come back. */
  readonly missing: readonly string[];
}

export function leaderlessVoters(facts: Facts, settings: Settings, raft: RaftState): LeaderlessVoters {
  const isShown = raft.voters.length > 0;
  const { configuration, voters, quorum, absentVoters } = isShown ? raft : lastKnownVoters(facts, settings);
  // Such a pod cannot name its member, so it stands for the voter with its name.
  const reporting = (failure: ReadFailure) =>
    configuration.flatMap(({ id, name }) => {
      const pod = podOfMember(name, settings);
      const result = pod === undefined ? undefined : raft.newest.get(pod)?.result;
      return voters.includes(id) && result?.kind === 'failed' && result.failure === failure ? id : [];
    });
  const [sealed, removed, cutOff] = [reporting('sealed'), reporting('removed'), reporting('leaderless')];
  const empty = voters.filter((id) => reportsNoData(podOfMember(nameOf(id, configuration), settings), raft));
  const views = raft.views.map(({ view }) => view).filter(({ memberId }) => voters.includes(memberId));
  const responding = [...views.map(({ memberId }) => memberId), ...cutOff];
  const noLeader = isShown ? views.filter(({ leaderId }) => leaderId === null).map(({ memberId }) => memberId) : [];
  const withoutLeader = [...noLeader, ...cutOff];
  const pods = configuration.flatMap(({ id, name }) => {
    const pod = facts.pods.get(podOfMember(name, settings) ?? '');
    return voters.includes(id) && typeof pod === 'object' ? [[id, pod] as const] : [];
  });
  const notRunning = new Map(
    pods.flatMap(([id, { name }]) => {
      const why = whyNotRunning(name, { facts, settings, raft });
      return why ? [[id, why] as const] : [];
    }),
  );
  const silent = new Map(pods.filter(([id, { name }]) => !notRunning.has(id) && isSilent(name, raft)));
  // If no node reports on the cluster, silence may only mean that the operator cannot reach the pods.
  const missing =
    isShown || cutOff.length > 0
      ? voters.filter((id) => !responding.includes(id))
      : [...absentVoters, ...notRunning.keys(), ...sealed, ...removed, ...empty];
  const known = { configuration, voters, quorum, absentVoters, isShown };
  return { ...known, notRunning, silent, sealed, removed, empty, responding, withoutLeader, missing };
}

/**
 * The voters of the last status, for when no member shows a configuration. An etcd member that restarts without quorum does
 * not respond at all. They may be outdated, so no action rests on them alone.
 */
export function lastKnownVoters(
  facts: Facts,
  settings: Settings,
): Pick<RaftState, 'configuration' | 'voters' | 'quorum' | 'absentVoters'> {
  const configuration = knownMembers(facts, []);
  const voters = configuration.filter(({ suffrage }) => suffrage === 'Voter');
  const gone = voters.filter(({ name }) => {
    const pod = podOfMember(name, settings);
    return pod !== undefined && facts.pods.get(pod) === 'absent';
  });
  return {
    configuration,
    voters: voters.map(({ id }) => id),
    quorum: quorumOf(voters.length),
    absentVoters: new Set(gone.map(({ id }) => id)),
  };
}
