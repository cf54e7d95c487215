import type { View } from '../../membership/model/evidence.ts';

const disarm = 'then run `etcdctl alarm disarm`.';

const consequences: Readonly<Record<string, string>> = {
  NOSPACE: ` and rejects writes. Compact and defragment, or raise --quota-backend-bytes, ${disarm}`,
  CORRUPT: ` and rejects reads and writes. Replace the corrupt member or restore a snapshot, ${disarm}`,
};

/** The alarms among the errors of a status response. They are replicated, so every member reports the same ones. */
export function describeAlarms(errors: readonly string[]): Pick<View, 'alarm'> {
  const alarms = errors.flatMap((error) => {
    const [, member, name] = /^(?:memberID:\s*(\d{1,20})\s+)?alarm:\s*(\w{1,32})\s*$/.exec(error) ?? [];
    return name === undefined ? [] : [{ name, members: member === undefined ? [] : [BigInt(member).toString(16)] }];
  });
  const sentences = [...Map.groupBy(alarms, ({ name }) => name)].map(([name, raised]) => {
    const members = raised.flatMap((each) => each.members).toSorted();
    const where = members.length > 0 ? ` on member ${members.join(', ')}` : '';
    return `etcd raised the ${name} alarm${where}${consequences[name] ?? `. Fix its cause, ${disarm}`}`;
  });
  return sentences.length > 0 ? { alarm: sentences.toSorted().join(' ') } : {};
}
