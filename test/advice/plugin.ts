/** What `kubectl raft status` says about the incidents. Older checkouts run this file too. */
import { status } from '../../src/cli/commands/status.ts';
import { exitCodes } from '../../src/cli/io/outcome.ts';
import type { Session } from '../../src/cli/kube/session.ts';
import type { Resource } from '../../src/kube/resource.ts';
import { fakeCluster } from '../cli/fakes/fake-cluster.ts';
import type { Responder } from '../cli/fakes/fake-cluster.ts';
import { screen } from '../cli/report/screen.ts';
import { namespace } from '../controller/fakes/objects.ts';
import { ManualClock } from '../kube/manual-clock.ts';
import { podStatuses } from './incidents.ts';
import type { Objects } from './incidents.ts';

export interface Output {
  readonly exitStatus: number;
  readonly json: string;
  readonly screen: string;
  readonly wide: string;
}

/** `status NAME`, which reads what the operator wrote. */
export async function statusOfRaftCluster(objects: Objects): Promise<Output> {
  const list = async ({ plural }: Resource) => objects[plural] ?? [];
  const find = async (resource: Resource, { name }: { readonly name: string }) =>
    (await list(resource)).find(({ metadata }) => metadata.name === name);
  const session = {
    api: { list, find, allows: async () => true, log: async () => Buffer.of() },
    clock: new ManualClock(),
    namespace,
  };
  return outputOf(session as unknown as Session, { kind: 'RaftCluster', names: ['arc'] });
}

interface Etcd {
  readonly pods: readonly Responder[];
  readonly podStatuses?: Readonly<Record<number, object>>;
}

const ordinals = [0, 1, 2];

function member(ordinal: number, change: object = {}): Responder {
  const header = { cluster_id: '9', member_id: `${ordinal + 1}`, raft_term: '3', revision: '5' };
  const members = ordinals.map((each) => ({ ID: `${each + 1}`, name: `db-${each}` }));
  const state = { leader: '1', raftTerm: '3', raftIndex: '9', raftAppliedIndex: '9', hash: 1 };
  return () => [200, { header, version: '3.7.3', members, ...state, ...change }];
}

const refusing =
  (code: number, message: string): Responder =>
  () => [code, { code: 2, error: message, message }];

/** Three pods of etcd, for the real driver. */
export const directIncidents: Readonly<Record<string, (said: string) => Etcd>> = {
  ...Object.fromEntries(
    Object.entries(podStatuses).map(([what, podStatus]) => [
      `a pod of etcd ${what}`,
      (said: string) => ({ pods: [member(0), member(1), refusing(502, said)], podStatuses: { 2: podStatus(said) } }),
    ]),
  ),
  'a pod of etcd fails': (said) => ({ pods: [member(0), member(1), refusing(500, said)] }),
  'every pod of etcd fails': (said) => ({ pods: ordinals.map(() => refusing(500, said)) }),
  'etcd rejects the user': (said) => ({ pods: ordinals.map(() => refusing(401, said)) }),
  'etcd has reached its quota': (said) => ({
    pods: ordinals.map((each) => member(each, { errors: ['memberID:1 alarm:NOSPACE ', said] })),
  }),
};

/** `status sts/NAME`, which queries the pods. */
export async function statusOfStatefulSet(incident: string, said = 'It went wrong'): Promise<Output> {
  const containers = [{ name: 'store', image: 'etcd', ports: [{ containerPort: 2379 }] }];
  const { session } = await fakeCluster({ containers, pods: [], hasPvcs: true, ...directIncidents[incident]?.(said) });
  return outputOf(session, { kind: 'StatefulSet', names: ['db'] });
}

async function outputOf(session: Session, targets: Parameters<typeof status>[1]): Promise<Output> {
  const run = async (format: Partial<Session>) => {
    const { terminal, written } = screen();
    return { verdict: await status({ ...session, ...format, terminal }, targets, {}), text: written.out };
  };
  const [json, brief, wide] = [await run({ output: 'json' }), await run({}), await run({ isWide: true })];
  return { exitStatus: exitCodes[json.verdict], json: json.text, screen: brief.text, wide: wide.text };
}
