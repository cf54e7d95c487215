import type { ObjectKey } from '../../kube/kube-client.ts';
import { describePermission } from '../kube/api.ts';
import type { Api, Permission } from '../kube/api.ts';
import { attempt, failed, passed } from './result.ts';
import type { Result } from './result.ts';

export interface Need {
  readonly check: string;
  readonly permissions: readonly Permission[];
  readonly fix: string;
}

/** Whether the user, or else the operator's `account`, has all these permissions. */
export async function checkNeed(api: Api, need: Need, account?: Required<ObjectKey>): Promise<readonly Result[]> {
  const { check, permissions, fix } = need;
  return attempt(check, async () => {
    const allowed = await Promise.all(permissions.map(async (permission) => api.allows(permission, account)));
    const missing = permissions.filter((_, index) => !allowed[index]);
    if (missing.length === 0) return passed(check, 'Granted.');
    const byTarget = Map.groupBy(missing, (permission) => describePermission({ ...permission, verb: '' }));
    const described = [...byTarget].map(
      ([target, alike]) => `${[...new Set(alike.map(({ verb }) => verb))].join(', ')} ${target}`,
    );
    return failed(check, `${account ? 'The operator' : 'You'} cannot ${described.join('; ')}.`, fix);
  });
}

export function withVerbs(verbs: readonly string[], target: Omit<Permission, 'verb'>): readonly Permission[] {
  return verbs.map((verb) => ({ verb, ...target }));
}
