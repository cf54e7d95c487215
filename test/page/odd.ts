import { decodeRaftCluster } from '../../src/api/decode.ts';
import type { DecodedRaftCluster } from '../../src/api/decode.ts';
import { limits } from '../../src/api/limits.ts';

/** Markup that must never reach the browser unescaped. */
const attack = `<script>document.title='owned'</script><img src=x onerror="document.title='owned'">"'><svg onload=alert(1)>&lt;`;

type Rows = readonly object[];

/** Expands a five-member cluster to the maximum number of members and StatefulSets. */
export function crowded({ metadata, spec, status }: DecodedRaftCluster, name: string): DecodedRaftCluster {
  if ('invalid' in status) throw new Error(status.invalid);
  const { members = [], statefulSets = [] } = status;
  const times = Math.ceil(limits.members / members.length);
  const many = Array.from({ length: times }, (_, index) =>
    members.map((member) => ({
      ...member,
      id: index === 0 ? member.id : `${member.id}-${index}`,
      statefulSet: `arc-${index}`,
    })),
  );
  const sets = Array.from({ length: limits.sets }, (_, index) =>
    statefulSets.map((set) => ({ ...set, name: `arc-${index}` })),
  );
  return decoded({ metadata, spec, status }, name, {
    members: many.flat().slice(0, limits.members),
    statefulSets: sets.flat().slice(0, limits.sets),
  });
}

/** Puts three members of a five-member cluster on one node, with a cloud provider's names. */
export function sharedNode(cluster: DecodedRaftCluster, name: string): DecodedRaftCluster {
  const { status } = cluster;
  if ('invalid' in status) throw new Error(status.invalid);
  const members = status.members?.map((member, index) => ({
    ...member,
    node: `ip-10-0-${index < 3 ? 1 : index}-17.eu-west-1.compute.internal`,
    zone: index < 3 ? 'eu-west-1a' : 'eu-west-1b',
  }));
  return decoded(cluster, name, { members, nodeFaultTolerance: 0, zoneFaultTolerance: 0 });
}

/** Pads every status text to its maximum length, without spaces to wrap at. */
export function longWinded(cluster: DecodedRaftCluster, name: string): DecodedRaftCluster {
  return mapTexts(cluster, name, (text, maxLength) => text.padEnd(maxLength, 'x').slice(0, maxLength));
}

/** Appends an HTML injection to every status text. */
export function malicious(cluster: DecodedRaftCluster, name: string): DecodedRaftCluster {
  return mapTexts(cluster, name, (text, maxLength) => `${text}${attack}\u202E`.slice(0, maxLength));
}

function mapTexts(
  cluster: DecodedRaftCluster,
  name: string,
  transform: (text: string, maxLength: number) => string,
): DecodedRaftCluster {
  const { status } = cluster;
  if ('invalid' in status) throw new Error(status.invalid);
  const lengths: Readonly<Record<string, number>> = {
    id: limits.memberId,
    member: limits.memberId,
    leader: limits.memberId,
    message: limits.text,
    text: limits.text,
    lead: limits.text,
    answer: limits.text,
    evidence: limits.text,
    why: 64,
    pod: 253,
    node: 253,
    statefulSet: 253,
    name: 253,
    holder: limits.holder,
  };
  const mapRows = (rows: Rows | undefined): Rows | undefined => rows?.map((row) => mapRow(row));
  const mapRow = (row: object): object =>
    Object.fromEntries(
      Object.entries(row).map(([key, value]: [string, unknown]) => {
        const maxLength = lengths[key];
        return [key, typeof value === 'string' && maxLength !== undefined ? transform(value, maxLength) : value];
      }),
    );
  return decoded(cluster, name, {
    ...mapRow(status),
    members: mapRows(status.members),
    statefulSets: mapRows(status.statefulSets),
    absentees: mapRows(status.absentees),
    removals: mapRows(status.removals),
    leftovers: mapRows(status.leftovers),
    conditions: mapRows(status.conditions),
    findings: status.findings?.map((each) => ({
      ...each,
      subjects: each.subjects?.map((id) => transform(id, limits.memberId)),
      state: mapRows(each.state),
      steps: mapRows(each.steps),
    })),
    ...(status.removal && { removal: mapRow(status.removal) }),
  });
}

/** Decoding the result shows that the API server could store it. */
function decoded({ metadata, spec, status }: DecodedRaftCluster, name: string, changed: object): DecodedRaftCluster {
  const result = decodeRaftCluster({ metadata: { ...metadata, name }, spec, status: { ...status, ...changed } });
  if ('invalid' in result.status) throw new Error(result.status.invalid);
  return result;
}
