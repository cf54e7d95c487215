import { needsPlacement } from '../../membership/checks/data-checks.ts';
import type { DataPlacement } from '../../membership/model/evidence.ts';
import type { Facts } from '../../membership/model/observation.ts';
import type { Settings } from '../../membership/model/settings.ts';
import { judge } from '../../membership/views/judgement.ts';
import type { Clock } from '../../ports/clock.ts';
import type { AddressedPod, AdminAccess } from '../admin/admin-access.ts';

/** Milliseconds for all requests together; the fence allows 3 s for the whole observation. */
const placementTimeout = 1500;

interface PlacementQuery {
  readonly facts: Facts;
  readonly settings: Settings;
  readonly access: AdminAccess;
  readonly pods: readonly AddressedPod[];
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

/** Reads from the leader which members hold shards. Never cached. Undefined if no check needs it, or there is no leader. */
export async function readPlacement(query: PlacementQuery): Promise<DataPlacement | undefined> {
  const { facts, settings, access, pods, clock } = query;
  const { readPlacement: read, traits } = access.driver;
  const judgement = judge(facts, settings, clock.now().monotonic);
  const leader = pods.find(({ uid }) => uid === judgement.leader?.podUid);
  if (!read || !leader || !needsPlacement({ facts, settings, judgement, traits })) return undefined;
  const deadline = new AbortController();
  const timer = clock.after(placementTimeout, () => deadline.abort());
  const signal = AbortSignal.any([query.signal, deadline.signal]);
  const placement = await read(access.readNode(leader, signal), access.restApiNode(leader, signal));
  timer.cancel();
  if (placement.kind === 'known' || !deadline.signal.aborted) return placement;
  const cause = `the leader did not report it within ${placementTimeout / 1000} s; check that spec.admin.restApi.port is reachable`;
  return { kind: 'unknown', cause };
}
