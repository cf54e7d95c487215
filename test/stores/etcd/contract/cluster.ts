import type { RemovalResponse } from '../../../../src/membership/model/evidence.ts';
import type { AdminNode } from '../../../../src/stores/common/driver.ts';
import type { Ground } from './ground.ts';
import { type Access, driver, Server } from './server.ts';

export interface ClusterOptions {
  readonly flags?: (server: { readonly name: string; readonly address: string }) => readonly string[];
  readonly access?: Access;
}

const plain: Access = { scheme: 'http', port: 2379 };

/** A cluster of etcd servers on loopback: `etcd-0` and so on. */
export class Cluster {
  readonly servers: readonly Server[];

  private constructor(servers: readonly Server[]) {
    this.servers = servers;
  }

  /** Starts `size` servers, without waiting for them. */
  static async start(ground: Ground, size: number, { flags, access = plain }: ClusterOptions = {}): Promise<Cluster> {
    const places = await Promise.all(
      Array.from({ length: size }, async (_, index) => ({
        name: `etcd-${index}`,
        address: await ground.network.nextAddress(),
      })),
    );
    const initial = places.map(({ name, address }) => `${name}=http://${address}:2380`).join(',');
    const servers = places.map((place) => {
      const url = `${access.scheme}://${place.address}:2379`;
      const own = flags?.(place) ?? [];
      const usual = [`--listen-client-urls=${url}`, `--advertise-client-urls=${url}`, `--initial-cluster=${initial}`];
      return new Server(ground, { ...place, access, flags: [...usual, ...own] });
    });
    for (const server of servers) server.start();
    return new Cluster(servers);
  }

  /** A cluster in which every server confirms one leader, with that leader first. */
  static async healthy(ground: Ground, size: number, options: ClusterOptions = {}): Promise<Cluster> {
    const { servers } = await Cluster.start(ground, size, options);
    const leaders: Server[] = [];
    for (const server of servers) {
      const { role } = await server.viewThat('is confirmed', ({ confirmed }) => confirmed);
      if (role === 'Leader') leaders.push(server);
    }
    return new Cluster([...leaders, ...servers.filter((server) => !leaders.includes(server))]);
  }

  /** The one at `index`: 0 led when the cluster was started. */
  at(index: number): Server {
    const server = this.servers[index];
    if (server === undefined) throw new Error(`there is no server ${index}`);
    return server;
  }

  async idOf(server: Server, by = this.at(0)): Promise<string> {
    const { configuration } = await by.view();
    return configuration.find(({ name }) => name === server.name)?.id ?? '';
  }

  /** Asks `by` to remove a member, over a connection that a read has opened, as the operator does. */
  async remove(id: string, by = this.at(0), more: Partial<AdminNode> = {}): Promise<RemovalResponse> {
    const node = by.node(more);
    await driver.mayRemove(node);
    return driver.remove(node, id, () => true);
  }
}
