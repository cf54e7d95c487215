import type { RaftClusterStatus } from '../../../../src/api/raftcluster.ts';
import type { RaftClusterObject } from '../invariants/histories.ts';

/** Vault's UUIDs, and etcd's hexadecimal numbers. */
const randomId = '[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{10,16}';
const whole = new RegExp(`^(?:${randomId})$`);

/**
 * Maps generated member IDs to pod names, so that scenarios can refer to members by name. Arc's IDs are already names.
 */
export class MemberNames {
  readonly #byId = new Map<string, string>();
  #translated = new WeakMap<RaftClusterObject, RaftClusterObject>();

  learn(members: readonly { readonly id: string; readonly name: string }[]): void {
    for (const { id, name } of members) {
      if (name === '' || this.#byId.has(id)) continue;
      this.#byId.set(id, name);
      this.#translated = new WeakMap();
    }
  }

  /** Replaces each member ID, or name and ID as in `arc-4 (8e9e05c52164694d)`, with the name. */
  in(text: string): string {
    if (this.#byId.size === 0) return text;
    const ids = [...this.#byId.keys()].map((id) => RegExp.escape(id)).join('|');
    const inText = new RegExp(String.raw`(?:\b[\w.-]+ \()?\b(${ids})\b(\))?`, 'g');
    return text.replaceAll(inText, (found, id: string, isBoth?: string) => {
      const name = this.#byId.get(id) ?? id;
      return isBoth !== undefined && found === `${name} (${id})` ? name : found.replace(id, name);
    });
  }

  /** The most recently seen ID of this member, or its name if the store uses names as IDs. */
  idOf(name: string): string {
    return [...this.#byId].findLast(([, other]) => other === name)?.[0] ?? name;
  }

  inStatus(object: RaftClusterObject): RaftClusterObject {
    const { status } = object;
    for (const { id, statefulSet, ordinal } of status?.members ?? []) {
      const name = `${statefulSet}-${ordinal}`;
      // This trusts the operator's mapping to pods. Scenarios check it against the store's own member list.
      if (statefulSet !== undefined && whole.test(id)) this.learn([{ id, name }]);
    }
    if (this.#byId.size === 0 || status === undefined) return object;
    const known = this.#translated.get(object);
    if (known !== undefined) return known;
    const translated = { ...object, status: JSON.parse(this.in(JSON.stringify(status))) as RaftClusterStatus };
    this.#translated.set(object, translated);
    return translated;
  }
}
