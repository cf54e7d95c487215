import type { RaftClusterStatus } from '../../../src/api/raftcluster.ts';
import type { RaftClusterObject } from './histories.ts';

/** Vault's UUIDs, and etcd's hexadecimal numbers. */
const randomId = '[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{10,16}';
const whole = new RegExp(`^(?:${randomId})$`);

/** Whose ids a store made up, so that a story can speak of its members by name. Arc's ids are names. */
export class MemberNames {
  readonly #byId = new Map<string, string>();
  #told = new WeakMap<RaftClusterObject, RaftClusterObject>();

  learn(members: readonly { readonly id: string; readonly name: string }[]): void {
    for (const { id, name } of members) {
      if (name === '' || this.#byId.has(id)) continue;
      this.#byId.set(id, name);
      this.#told = new WeakMap();
    }
  }

  /** A text with the name of each member in place of its id, or of both: `arc-4 (8e9e05c52164694d)`. */
  in(text: string): string {
    if (this.#byId.size === 0) return text;
    const ids = [...this.#byId.keys()].map((id) => RegExp.escape(id)).join('|');
    const inText = new RegExp(String.raw`(?:\b[\w.-]+ \()?\b(${ids})\b(\))?`, 'g');
    return text.replaceAll(inText, (found, id: string, isBoth?: string) => {
      const name = this.#byId.get(id) ?? id;
      return isBoth !== undefined && found === `${name} (${id})` ? name : found.replace(id, name);
    });
  }

  /** The id of the member with this name that was seen last; the name itself where names are ids. */
  idOf(name: string): string {
    return [...this.#byId].findLast(([, other]) => other === name)?.[0] ?? name;
  }

  inStatus(object: RaftClusterObject): RaftClusterObject {
    const { status } = object;
    for (const { id, statefulSet, ordinal } of status?.members ?? []) {
      const name = `${statefulSet}-${ordinal}`;
      // What the operator takes for its pod; that it is so, the store's own lists have to say.
      if (statefulSet !== undefined && whole.test(id)) this.learn([{ id, name }]);
    }
    if (this.#byId.size === 0 || status === undefined) return object;
    const known = this.#told.get(object);
    if (known !== undefined) return known;
    const told = { ...object, status: JSON.parse(this.in(JSON.stringify(status))) as RaftClusterStatus };
    this.#told.set(object, told);
    return told;
  }
}
