import type { Seeded } from '../engine/seeded.ts';

/**
 * For stores that make their members' ids up. Here a member is called like its
 * pod, and `arc-4~2` once the pod has come back with an empty disk; outside it is known by 16 hexadecimal digits.
 */
export class MemberIds {
  readonly #random: Seeded;
  readonly #shown = new Map<string, string>();
  readonly #members = new Map<string, string>();
  readonly #counts = new Map<string, number>();
  readonly #readable = new WeakMap<object, object>();

  constructor(random: Seeded) {
    this.#random = random;
  }

  /** The next member that a pod becomes. */
  next(pod: string): string {
    const count = (this.#counts.get(pod) ?? 0) + 1;
    this.#counts.set(pod, count);
    return count === 1 ? pod : `${pod}~${count}`;
  }

  podOf(member: string): string {
    return member.split('~')[0] ?? member;
  }

  /** As `etcdctl member list` shows it. */
  shown(member: string): string {
    const known = this.#shown.get(member);
    if (known !== undefined) return known;
    const chance = this.#random.fork(member);
    // Never with a zero in front, which etcd would leave out.
    const digits = Array.from({ length: 16 }, (_, at) => chance.whole(at === 0 ? 1 : 0, 15).toString(16)).join('');
    this.#shown.set(member, digits);
    this.#members.set(digits, member);
    return digits;
  }

  /** As the JSON gateway has it. */
  decimal(member: string): string {
    return BigInt(`0x${this.shown(member)}`).toString();
  }

  /** Who has that decimal id; undefined: nobody ever had. */
  memberOf(decimal: string): string | undefined {
    return /^\d{1,20}$/.test(decimal) ? this.memberShownAs(BigInt(decimal).toString(16)) : undefined;
  }

  memberShownAs(digits: string): string | undefined {
    return this.#members.get(digits);
  }

  /** With members called as they are here. */
  readable<Written>(written: Written): Written {
    if (typeof written !== 'object' || written === null) return this.#translated(written);
    const known = this.#readable.get(written);
    if (known !== undefined) return known as Written;
    const translated = this.#translated(written);
    this.#readable.set(written, translated);
    return translated;
  }

  #translated<Written>(written: Written): Written {
    // `arc-4 (8e9e05c52164694d)`, as messages name a member, is `arc-4`, too.
    const text = JSON.stringify(written).replaceAll(/(?:[\w.-]+ \()?([0-9a-f]{16})(\)?)/g, (all, digits: string) => {
      const member = this.#members.get(digits);
      if (member === undefined) return all;
      return all === `${this.podOf(member)} (${digits})` ? member : all.replace(digits, member);
    });
    return JSON.parse(text) as Written;
  }
}
