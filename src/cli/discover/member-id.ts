import { memberNameFor } from '../../membership/model/identity.ts';

export interface NamedPod {
  readonly ordinal: number;
  /** What the pod calls its member. */
  readonly member: string;
}

/** A `memberId` template that gives every one of these pods the name that it reports. Undefined if there is none. */
export function deriveMemberId(set: string, namespace: string, pods: readonly NamedPod[]): string | undefined {
  // Ordinal 0 is the least telling: a name may contain that digit for other reasons.
  const [last] = pods.toSorted((a, b) => b.ordinal - a.ordinal);
  if (!last || !/^[-A-Za-z0-9._:@]{1,200}$/.test(last.member)) return undefined;
  const { member, ordinal } = last;
  const replaced = (text: string, placeholder: string): readonly string[] =>
    Array.from(
      member.matchAll(new RegExp(`(?=${RegExp.escape(text)})`, 'g')),
      ({ index }) => member.slice(0, index) + placeholder + member.slice(index + text.length),
    );
  return [...replaced(`${set}-${ordinal}`, '{pod}'), ...replaced(String(ordinal), '{ordinal}').toReversed()]
    .filter((template) => pods.length > 1 || !/[\da-f]\{ordinal\}|\{ordinal\}[\da-f]/.test(template))
    .find((template) =>
      pods.every((pod) => memberNameFor(template, { set, ordinal: pod.ordinal }, namespace) === pod.member),
    );
}
