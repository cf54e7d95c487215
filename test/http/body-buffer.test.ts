import type { ServerResponse } from 'node:http';

import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { BodyBudget, BodyBuffer } from '../../src/http/body-buffer.ts';
import { createHttpClient } from '../../src/http/client.ts';
import { ConnectionPool } from '../../src/http/connection-pool.ts';
import type { HttpClient } from '../../src/ports/http.ts';
import { eventually } from '../ports/eventually.ts';
import { HttpServer } from '../ports/http-server.ts';

test('buffers keep their bytes, stay within the budget, and only the largest is evicted', () =>
  fc.assert(
    fc.property(
      fc.array(fc.tuple(fc.nat(3), fc.uint8Array({ maxLength: 40, size: 'max' })), { size: 'medium' }),
      (appends) => {
        const budget = new BodyBudget(200);
        const expected = new Map([0, 1, 2, 3].map((index) => [index, Buffer.alloc(0)]));
        const sizes = () => [...expected.values()].map(({ length }) => length);
        const evict = (index: number): void => {
          expect(expected.get(index)).toHaveLength(Math.max(...sizes()));
          expected.delete(index);
        };
        const buffers = [...expected.keys()].map((index) => new BodyBuffer(budget, () => evict(index)));
        for (const [index, chunk] of appends) {
          const before = expected.get(index);
          if (!before) continue;
          expected.set(index, Buffer.concat([before, chunk]));
          buffers[index]?.append(chunk);
          expect(sizes().reduce((sum, size) => sum + size, 0)).toBeLessThanOrEqual(200);
        }
        for (const [index, bytes] of expected) expect([...(buffers[index]?.finish() ?? [])]).toEqual([...bytes]);
      },
    ),
    { numRuns: 200, seed: 1 },
  ));

describe('a client', () => {
  const MiB = 1_048_576;
  let server: HttpServer;
  let client: HttpClient;
  const get = (path: string, maxBytes = 4 * MiB) =>
    client.send({ method: 'GET', origin: server.origin, path, timeout: 30_000, maxBytes });

  beforeEach(async () => {
    server = await HttpServer.start();
    const pool = new ConnectionPool(undefined, undefined, new BodyBudget(2 * MiB));
    client = createHttpClient({ connections: 2, connectTimeout: 30_000 }, pool);
    server.handler = (_, response) => response.end(Buffer.alloc(1.5 * MiB, 'a'));
  });

  afterEach(async () => {
    await client.close();
    await server.stop();
  });

  test('names the size limit, and frees what it had received', async () => {
    await expect(get('/', MiB)).rejects.toThrow('the response exceeds the size limit (1 MiB)');
    for (const _ of [1, 2]) expect(Buffer.alloc(1.5 * MiB, 'a').equals((await get('/')).body)).toBe(true);
  });

  test('drops a large response that stalls in favour of a smaller one', async () => {
    const responses: ServerResponse[] = [];
    server.handler = (_, response) => void responses.push(response);
    const large = get('/large').catch((error: unknown) => error);
    await eventually('a request', () => responses.length === 1);
    responses[0]?.write(Buffer.alloc(2 * MiB));
    const small = get('/small').then(({ body }) => body.length);
    await eventually('a request', () => responses.length === 2);
    responses[1]?.write(Buffer.alloc(MiB / 2));
    expect(await large).toMatchObject({ code: 'overBudget', message: expect.stringContaining('(2 MiB)') });
    responses[1]?.end();
    expect(await small).toBe(MiB / 2);
  });
});
