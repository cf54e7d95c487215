import { isTested, stores, upgradePath } from '../../api/stores.ts';
import type { Observed } from '../../membership/model/driver-fact.ts';
import type { Server } from './monitor.ts';

const { newest } = stores.Nats.versions;

/** 2.10.16 has no `/raftz`. */
export const supportedVersions = `The operator supports the releases from 2.10.18 to ${newest}`;

/**
 * For each older series, the first release on which removals were tested. 2.10 and the early releases of the others confirm a
 * removal before it is committed, and accept a second one meanwhile.
 */
const firstRemoving: Readonly<Record<string, number>> = { '2.10': Infinity, '2.11': 17, '2.12': 15 };

/** Why no member may be removed or evacuated while this server runs, as sentences. */
export function unsupportedBecause(server: Server): string | undefined {
  const { version } = server;
  if (version === undefined || !/^\d+\.\d+\.\d+$/.test(version) || !isTested(stores.Nats, version))
    return `Removals are not supported on ${productName(server)}. ${supportedVersions}.`;
  if (!usesJwtAccounts(server)) return undefined;
  return (
    'Removals are not supported with JWT accounts (operator mode), because no server can list all their streams. ' +
    'A removal by hand drops the replicas that the server still holds, in any account.'
  );
}

/** Why no member is removed while this server runs, although everything else is supported. */
export function cannotRemoveBecause({ version = '' }: Server): Observed | undefined {
  const [, series = '', patch] = /^(\d+\.\d+)\.(\d+)/.exec(version) ?? [];
  const first = firstRemoving[series];
  if (first === undefined || Number(patch) >= first) return undefined;
  const path = upgradePath(stores.Nats, [version]);
  return {
    message: `The operator removes no member on NATS ${version}, which may confirm a removal before it is committed.`,
    fact: { kind: 'VersionCannotRemove', versions: first === Infinity ? path : `${series}.${first} or ${path}` },
  };
}

export function productName({ version }: Server): string {
  return version === undefined ? 'NATS of an unknown version' : `NATS ${version}`;
}

/** A server loads such accounts on demand, so its list of accounts may be incomplete. */
export function usesJwtAccounts({ trusted_operators_jwt }: Server): boolean {
  return trusted_operators_jwt.length > 0;
}

export function canEvacuate(server: Server): boolean {
  return rankOf(server.version) >= rankOf('2.15.0');
}

/** Whether `/healthz` passes for a stream that has no leader. 2.14.2 does, and 2.14.10 does not. */
export function isHealthyWithoutLeader(server: Server): boolean {
  return rankOf(server.version) < rankOf('2.14.10');
}

/** NaN for an unknown version. */
function rankOf(version = ''): number {
  const [, major, minor, patch] = /^(\d+)\.(\d+)\.(\d+)/.exec(version) ?? [];
  return (Number(major) * 1000 + Number(minor)) * 1000 + Number(patch);
}
