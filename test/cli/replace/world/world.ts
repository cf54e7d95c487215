import { Duplex } from 'node:stream';

import { replace } from '../../../../src/cli/commands/replace.ts';
import type { ReplaceFlags } from '../../../../src/cli/commands/replace.ts';
import type { Session } from '../../../../src/cli/kube/session.ts';
import type { Clock } from '../../../../src/ports/clock.ts';
import { scriptDeclaration } from '../../../testbed/etcd-startup.ts';
import { screen } from '../../report/screen.ts';
import { ApiServer, store } from './api-server.ts';
import type { Writer } from './api-server.ts';
import { Controllers, setStatus } from './controllers.ts';
import { Etcd, isChange } from './etcd.ts';
import { copyOf, podNames, wallTime } from './state.ts';
import type { Setup, State, Stored } from './state.ts';

/** Milliseconds. Every pause between two polls takes this long, which keeps the number of polls low. */
export const pause = 10_000;

/** An etcd StatefulSet `db` in a Kubernetes cluster, on which the plugin's commands run without any real waiting. */
export class World {
  readonly state: State;
  readonly etcd: Etcd;
  readonly api: ApiServer;
  /** Those of the plugin, such as `delete pods db-1` or `etcd remove`. */
  readonly writes: string[] = [];
  /** Called before and after each write. If it throws, so does the write. */
  onWrite: (moment: 'before' | 'after', write: string) => void = () => {};
  /** Called whenever the plugin has waited. */
  onPause: () => void = () => {};
  readonly #controllers: Controllers;
  #interruption = new AbortController();

  private constructor(state: State) {
    this.state = state;
    this.etcd = new Etcd(state);
    this.#controllers = new Controllers(state, this.etcd);
    this.api = new ApiServer(state, this.#write);
  }

  /** db-0 leads. */
  static of(setup: Setup = {}): World {
    const cluster = { members: [], leader: undefined, term: 1, acknowledged: 1, alarms: [], running: {} };
    const empty = { objects: {}, disks: {}, failed: [], newVolumes: [], violations: [] };
    const world = new World({ setup, now: 0, serial: 100, cluster, ...empty });
    const { state } = world;
    store(state, 'statefulsets', 'db', statefulSet(setup));
    store(state, 'nodes', 'on', { spec: {}, status: { conditions: [{ type: 'Ready', status: 'True' }] } });
    store(state, 'nodes', 'off', { spec: {}, status: { conditions: [{ type: 'Ready', status: 'Unknown' }] } });
    // All pods exist, whatever the policy.
    new Controllers({ ...state, serial: 200, setup: { ...setup, isOrdered: false } }, world.etcd).settle();
    state.serial = 300;
    for (const [ordinal, pod] of podNames(setup).entries()) {
      const disk = { member: 10 + ordinal, writes: 1, isDamaged: setup.damaged?.includes(pod) === true };
      state.disks[setup.hasEmptyDir === true ? world.object('pods', pod).metadata.uid : `pv-${pod}`] = disk;
      state.cluster.members.push({ id: disk.member, pod, isLearner: false, hasStarted: true });
    }
    if (setup.stranded !== undefined) setStatus(world.object('pods', setup.stranded), 'unknown');
    world.pass(pause);
    return world;
  }

  /** What would be left if the plugin were killed now. */
  fork(): World {
    return new World(copyOf(this.state));
  }

  object(plural: string, name: string): Stored {
    const found = this.state.objects[plural]?.[name];
    if (!found) throw new Error(`${plural} has no ${name}`);
    return found;
  }

  pass(milliseconds: number): void {
    this.state.now += milliseconds;
    this.etcd.write();
    this.#controllers.runKubelets();
  }

  /** The process exits, and starts no more until `recover`. */
  fail(pod: string): void {
    this.state.failed.push(pod);
    this.etcd.stop(pod);
  }

  recover(): void {
    this.state.failed = [];
  }

  /** Runs `action` once, after the first write whose name starts like this. */
  after(write: string, action: () => void): this {
    const earlier = this.onWrite;
    let isDue = true;
    this.onWrite = (moment, name) => {
      earlier(moment, name);
      if (!isDue || moment !== 'after' || !name.startsWith(write)) return;
      isDue = false;
      action();
    };
    return this;
  }

  /** What is left if a replacement of these pods is killed after that write. */
  async killedAfter(write: string, pods: string): Promise<World> {
    let remains: World | undefined;
    this.after(write, () => {
      remains = this.fork();
      this.interrupt();
    });
    await this.replace(pods);
    if (!remains) throw new Error(`There was no ${write}`);
    return remains;
  }

  interrupt(): void {
    this.#interruption.abort();
  }

  async replace(pods: string, flags: Partial<ReplaceFlags> = { yes: true }, host: Partial<Session> = {}) {
    const { session, written } = this.session(host);
    const verdict = await replace(session, { kind: 'StatefulSet', names: ['db'] }, { pod: pods.split(','), ...flags });
    return { verdict, ...written, text: written.out + written.err };
  }

  session(host: Partial<Session> = {}) {
    const { terminal, written } = screen();
    const { signal } = (this.#interruption = new AbortController());
    const forward = async ({ pod }: { readonly pod: string }) => this.#tunnelTo(pod);
    const own = { api: this.api, clock: this.#clock(), forward, terminal, interruption: () => signal, env: {} };
    return { session: { ...own, namespace: 'demo', ...host } as unknown as Session, written };
  }

  readonly #write: Writer = (name, write) => {
    this.onWrite('before', name);
    try {
      return write();
    } finally {
      this.writes.push(name);
      this.#controllers.settle();
      this.onWrite('after', name);
    }
  };

  /** Every response comes at once, so only a pause lets a timer fire. */
  #clock(): Clock {
    const { state } = this;
    const timers = new Set<{ readonly due: number; readonly action: () => void }>();
    const after: Clock['after'] = (delay, action) => {
      const timer = { due: state.now + delay, action };
      timers.add(timer);
      return { cancel: () => void timers.delete(timer) };
    };
    const sleep: Clock['sleep'] = async (delay, signal) => {
      signal?.throwIfAborted();
      if (state.now > 86_400_000) throw new Error('The command never ends.');
      if (delay < 1000) state.now += delay;
      else {
        this.pass(Math.max(delay, pause));
        this.onPause();
      }
      for (const timer of timers) if (timer.due <= state.now && timers.delete(timer)) timer.action();
    };
    const deadline = () => ({ signal: new AbortController().signal, done: () => {} });
    return { now: () => ({ monotonic: state.now, wall: wallTime(state) }), busyTime: () => 0, after, sleep, deadline };
  }

  /** HTTP without a socket, which is what makes thousands of polls affordable. */
  #tunnelTo(pod: string): Duplex {
    if (!(pod in this.state.cluster.running)) throw new Error('connection refused');
    let received = '';
    const tunnel: Duplex = new Duplex({
      read: () => {},
      write: (chunk: Buffer, _, done) => {
        received += chunk.toString();
        const [head = '', body] = received.split('\r\n\r\n');
        if (body?.length !== Number(/content-length: (\d+)/i.exec(head)?.[1] ?? 0)) return done();
        received = '';
        queueMicrotask(() => this.#respond(tunnel, pod, head.split(' ')[1] ?? '', body));
        return done();
      },
    });
    return tunnel.on('error', () => {});
  }

  #respond(tunnel: Duplex, pod: string, path: string, body: string): void {
    const respond = () => this.etcd.respond(pod, path, JSON.parse(body || '{}') as object);
    try {
      const [status, data] = isChange(path) ? this.#write(`etcd ${path.replace(/.*\//, '')}`, respond) : respond();
      const text = typeof data === 'string' ? data : JSON.stringify(data);
      tunnel.push(`HTTP/1.1 ${status} -\r\ncontent-length: ${text.length}\r\n\r\n${text}`);
    } catch {
      tunnel.destroy(Object.assign(new Error('reset'), { code: 'ECONNRESET' }));
    }
  }
}

function statefulSet(setup: Setup) {
  const { replicas = 3, isOrdered, hasEmptyDir } = setup;
  return {
    spec: {
      replicas,
      podManagementPolicy: isOrdered === true ? 'OrderedReady' : 'Parallel',
      updateStrategy: { type: 'OnDelete' },
      template: setup.otherStore ? { spec: setup.otherStore } : templateOf(setup, podNames(setup)),
      volumeClaimTemplates: hasEmptyDir === true ? [] : [{ metadata: { name: 'data' }, spec: {} }],
    },
    status: { replicas, observedGeneration: 1, updateRevision: 'one' },
  };
}

export function templateOf({ start = 'adds', hasEmptyDir }: Setup, peers: readonly string[]) {
  const etcd = ['etcd', '--data-dir=/data', `--initial-cluster=${peers.map((pod) => `${pod}=url`).join(',')}`];
  const commands = {
    adds: ['sh', '-c', `. /join.sh; exec ${etcd.join(' ')}`],
    repairs: ['sh', '-c', `. /join.sh; exec ${etcd.join(' ')}`],
    fixed: [...etcd, '--initial-cluster-state=existing'],
    bootstraps: etcd,
    file: ['etcd', '--data-dir=/data', '--config-file=/etc/etcd.yaml'],
  };
  const env = scriptDeclaration({
    startup: start === 'repairs' ? 'readdsItself' : 'sample',
    addsItself: start === 'adds',
  });
  const volumeMounts = [{ name: 'data', mountPath: '/data' }];
  const volumes = hasEmptyDir === true ? [{ name: 'data', emptyDir: {} }] : [];
  return {
    spec: { containers: [{ name: 'etcd', image: 'etcd', command: commands[start], env, volumeMounts }], volumes },
  };
}
