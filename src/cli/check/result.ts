import type { Message } from '../../api/advice/message.ts';
import type { ObjectKey } from '../../kube/kube-client.ts';
import type { CommandOutcome } from '../io/outcome.ts';
import { describePermission, Forbidden } from '../kube/api.ts';
import type { Api, Permission } from '../kube/api.ts';

/** One line of `kubectl raft check`. */
export interface CheckResult {
  readonly check: string;
  /** Of the RaftCluster that it is about. Not printed, because `check` names it. */
  readonly namespace?: string;
  readonly verdict: CommandOutcome;
  /** Only for a guard whose state is known. One that is off on purpose is healthy, and has a fix. */
  readonly isGuarded?: boolean;
  readonly message: Message;
  readonly fix?: Message;
}

export function passed(check: string, message: Message): CheckResult {
  return { check, verdict: 'healthy', message };
}

export function failed(check: string, message: Message, fix: Message): CheckResult {
  return { check, verdict: 'findings', message, fix };
}

/** `message` names the missing permission. */
export function forbidden(check: string, message: Message): CheckResult {
  return { check, verdict: 'unknown', message, fix: 'Run the check as a user who has it.' };
}

/** Runs a check. If a request is forbidden, its result is unknown and the other checks continue. */
export async function unlessForbidden(
  check: string,
  run: () => Promise<CheckResult | readonly CheckResult[]>,
): Promise<readonly CheckResult[]> {
  try {
    return [await run()].flat();
  } catch (error) {
    if (!(error instanceof Forbidden)) throw error;
    return [forbidden(check, error.message)];
  }
}

export interface PermissionCheck {
  readonly check: string;
  readonly permissions: readonly Permission[];
  readonly fix: Message;
}

/** Checks that `account` (default: the current user) has all the permissions. */
export async function checkPermissions(
  api: Api,
  required: PermissionCheck,
  account?: Required<ObjectKey>,
): Promise<readonly CheckResult[]> {
  const { check, permissions, fix } = required;
  return unlessForbidden(check, async () => {
    const allowed = await Promise.all(permissions.map(async (permission) => api.allows(permission, account)));
    const missing = permissions.filter((_, index) => !allowed[index]);
    if (missing.length === 0) return passed(check, 'Granted.');
    const byTarget = Map.groupBy(missing, (permission) => describePermission({ ...permission, verb: '' }));
    const described = [...byTarget].map(
      ([target, denied]) => `${[...new Set(denied.map(({ verb }) => verb))].join(', ')} ${target}`,
    );
    return failed(check, `${account ? 'The operator' : 'You'} cannot ${described.join('; ')}.`, fix);
  });
}

export function withVerbs(verbs: readonly string[], target: Omit<Permission, 'verb'>): readonly Permission[] {
  return verbs.map((verb) => ({ verb, ...target }));
}
