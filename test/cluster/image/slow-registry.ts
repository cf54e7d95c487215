import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { join } from 'node:path';
import type { Cluster } from '../cluster.ts';
import { registriesFolder } from '../node/containerd.ts';
import { readArchive } from './archive.ts';

/** containerd maps this name to the registry's address, and never looks it up. */
const HOST = 'registry.test';
const PORT = 5_000;
const OCI = 'application/vnd.oci.image';

interface Content {
  readonly mediaType: string;
  readonly body: Buffer;
  /** The body is sent once this resolves. */
  readonly due?: Promise<void>;
}

/** An image whose pulls make no progress until `release`. */
export interface SlowImage {
  readonly name: string;
  readonly release: () => void;
}

/** A registry on the cluster's own network. It has the two endpoints of the OCI distribution API that a pull needs. */
export class SlowRegistry {
  /** By tag and by digest. */
  readonly #contents = new Map<string, Content>();

  static async start(cluster: Cluster): Promise<SlowRegistry> {
    const registry = new SlowRegistry();
    const server = createServer((request, response) => void registry.#serve(request, response));
    await once(server.listen(PORT, cluster.address), 'listening');
    cluster.onStop(async () => server.close().closeAllConnections());
    for (const node of cluster.nodes) {
      const folder = join(registriesFolder(node.folder), HOST);
      mkdirSync(folder, { recursive: true });
      writeFileSync(join(folder, 'hosts.toml'), `server = "http://${cluster.address}:${PORT}"\n`);
    }
    return registry;
  }

  /** Serves the image of an archive under a tag. Its own label makes its configuration one that no node has yet. */
  offer(archive: string, tag: string): SlowImage {
    const { config, layer } = readArchive(archive);
    const { promise: due, resolve: release } = Promise.withResolvers<void>();
    const labelled = { ...config, config: { ...config.config, Labels: { tag } } };
    const manifest = {
      schemaVersion: 2,
      mediaType: `${OCI}.manifest.v1+json`,
      config: this.#add({ mediaType: `${OCI}.config.v1+json`, body: Buffer.from(JSON.stringify(labelled)), due }),
      layers: [this.#add({ mediaType: `${OCI}.layer.v1.tar`, body: layer })],
    };
    const content = { mediaType: manifest.mediaType, body: Buffer.from(JSON.stringify(manifest)) };
    this.#add(content);
    this.#contents.set(tag, content);
    return { name: `${HOST}/image:${tag}`, release };
  }

  /** Returns its descriptor. */
  #add(content: Content) {
    const digest = digestOf(content.body);
    this.#contents.set(digest, content);
    return { mediaType: content.mediaType, digest, size: content.body.length };
  }

  async #serve({ url = '', method }: IncomingMessage, response: ServerResponse): Promise<void> {
    const [, reference = ''] = /^\/v2\/image\/(?:manifests|blobs)\/([^?]+)/.exec(url) ?? [];
    const content = this.#contents.get(reference);
    if (!content) return void response.writeHead(404).end();
    const { mediaType, body, due } = content;
    // containerd waits only 30 s for the headers, but 5 minutes for more of the body.
    response
      .writeHead(200, {
        'Content-Type': mediaType,
        'Content-Length': body.length,
        'Docker-Content-Digest': digestOf(body),
      })
      .flushHeaders();
    if (method === 'GET') await due;
    response.end(body);
  }
}

function digestOf(body: Buffer): string {
  return `sha256:${createHash('sha256').update(body).digest('hex')}`;
}
