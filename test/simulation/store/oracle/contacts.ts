import type { Session } from '../wire/session.ts';

interface Contact {
  readonly listener: string;
  readonly speaker: string;
  readonly from: number;
  readonly to: number;
  /** The last contact up to the given time, or undefined if there was none yet. */
  readonly lastBeat: (by: number) => number | undefined;
}

/** When each process (listener) had contact with each member (speaker), over Raft or any other channel of the store. */
export class Contacts {
  readonly #contacts: Contact[] = [];
  readonly #open = new Set<Session>();
  readonly #watchers: (() => void)[] = [];

  /** `watcher` is called after a session has opened or closed. */
  onChange(watcher: () => void): void {
    this.#watchers.push(watcher);
  }

  opened(session: Session): void {
    this.#open.add(session);
    session.onClose((lastBeat) => {
      this.#open.delete(session);
      const { leader, follower, openedAt } = session;
      const to = lastBeat;
      this.#contacts.push({
        listener: leader.runtime.name,
        speaker: follower.id,
        from: openedAt,
        to,
        lastBeat: (by) => by,
      });
      for (const watcher of this.#watchers) watcher();
    });
    for (const watcher of this.#watchers) watcher();
  }

  /** Records intermittent contact, at the times that `lastBeat` returns. */
  heardNowAndThen(listener: string, speaker: string, from: number, to: number, lastBeat: Contact['lastBeat']): void {
    this.#contacts.push({ listener, speaker, from, to, lastBeat });
  }

  /** A follower that the process `listener` leads is in contact with it now. */
  isInContact(listener: string, speaker: string): boolean {
    for (const { leader, follower } of this.#open)
      if (leader.runtime.name === listener && follower.id === speaker) return true;
    return false;
  }

  /** The last contact of the process `listener` with `speaker` up to `now`, or undefined if there was none. */
  lastHeard(listener: string, speaker: string, now: number): number | undefined {
    let last: number | undefined;
    const heard = (at: number): void => void (last = Math.max(last ?? at, at));
    for (const session of this.#open)
      if (session.leader.runtime.name === listener && session.follower.id === speaker) heard(session.lastBeat(now));
    for (const { listener: by, speaker: of, from, to, lastBeat } of this.#contacts) {
      if (by !== listener || of !== speaker) continue;
      const at = lastBeat(to);
      if (at !== undefined && at >= from) heard(at);
    }
    return last;
  }

  /** Whether the two were in continuous contact, as far as heartbeats show. */
  heardThroughout(listener: string, speaker: string, from: number, to: number): boolean {
    for (const session of this.#open)
      if (session.leader.runtime.name === listener && session.follower.id === speaker && session.openedAt <= from)
        return true;
    return this.#contacts.some((contact) => {
      return contact.listener === listener && contact.speaker === speaker && contact.from <= from && contact.to >= to;
    });
  }

  /** Whether the process `listener` had any contact with `speaker` in the period, both ends included. */
  heardWithin(listener: string, speaker: string, from: number, to: number): boolean {
    for (const session of this.#open) {
      const isPair = session.leader.runtime.name === listener && session.follower.id === speaker;
      if (isPair && session.openedAt <= to && session.lastBeat(to) >= from) return true;
    }
    return this.#contacts.some((contact) => {
      if (contact.listener !== listener || contact.speaker !== speaker) return false;
      const [first, last] = [Math.max(contact.from, from), Math.min(contact.to, to)];
      if (first > last) return false;
      const beat = contact.lastBeat(last);
      return beat !== undefined && beat >= first;
    });
  }
}
