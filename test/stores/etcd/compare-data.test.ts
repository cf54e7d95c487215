import { expect, test } from '@jest/globals';

import { HttpError, ShortOfCpu } from '../../../src/ports/http.ts';
import type { HttpRequest, HttpResponse } from '../../../src/ports/http.ts';
import { compareData } from '../../../src/stores/etcd/driver.ts';
import { httpResponse, ScriptedHttp } from '../scripted-http.ts';
import { nodeOf } from './node.ts';

/** A member that gives these responses to requests for a hash, and then repeats the last. */
class Member extends ScriptedHttp {
  readonly requests: string[] = [];
  readonly #hashes: readonly HttpResponse[];

  constructor(...hashes: readonly HttpResponse[]) {
    super(httpResponse(200, {}));
    this.#hashes = hashes;
  }

  override async send(request: HttpRequest): Promise<HttpResponse> {
    const text = JSON.stringify(request);
    const count = this.requests.filter((each) => each !== 'barrier').length;
    const isHash = text.includes('hashkv');
    this.requests.push(isHash ? String(/revision\W+(\d+)/.exec(text)?.[1]) : 'barrier');
    return (isHash && (this.#hashes[count] ?? this.#hashes.at(-1))) || super.send(request);
  }
}

const hash = (value: number, revision = 50, compacted = -1) =>
  httpResponse(200, { header: { revision: String(revision) }, hash: value, compact_revision: String(compacted) });
const refusal = (status: number, code: number, message: string) => httpResponse(status, { code, message });
const future = refusal(400, 11, 'etcdserver: mvcc: required revision is a future revision');
const compacted = refusal(400, 11, 'etcdserver: mvcc: required revision has been compacted');
const denied = refusal(403, 7, 'etcdserver: permission denied');

test.each<[string, readonly HttpResponse[], HttpResponse, object]>([
  ['the same hash, with later writes', [hash(7)], hash(7, 60), { kind: 'same' }],
  ['another hash', [hash(7), hash(9, 70)], hash(8), { kind: 'different' }],
  ['a revision that a caught-up member lacks', [hash(7)], future, { kind: 'different' }],
  ['a compaction that only the member has', [hash(7)], compacted, { kind: 'different' }],
  ['a compaction meanwhile', [hash(7), hash(9, 70, 60)], compacted, { kind: 'failed', isForbidden: false }],
  ['a smaller compaction meanwhile', [hash(7), hash(9, 70, 40)], hash(8, 70, 40), { kind: 'failed' }],
  ['compacted up to the newest revision', [hash(7, 50, 50)], hash(7, 50, 50), { kind: 'same' }],
  ['the same with a write meanwhile', [hash(7, 50, 50), hash(8, 51, 50)], hash(8, 51, 50), { kind: 'failed' }],
  ['no permission at the leader', [denied], hash(7), { kind: 'failed', isForbidden: true }],
  ['no permission at the member', [hash(7)], denied, { kind: 'failed', isForbidden: true }],
  ['an invalid response', [hash(7)], httpResponse(200, {}), { kind: 'failed', isForbidden: false }],
])('%s', async (_, ofLeader, ofMember, expected) => {
  expect(await compareData(nodeOf(new Member(...ofLeader)), [nodeOf(new Member(ofMember))])).toMatchObject([expected]);
});

test.each([
  [-1, '50'],
  [50, '0'],
])('with compaction at %i, a member catches up and is then queried for revision %s', async (at, revision) => {
  const member = new Member(hash(7, 50, at));
  await compareData(nodeOf(new Member(hash(7, 50, at))), [nodeOf(member)]);
  expect(member.requests).toEqual(['barrier', revision]);
});

const timeout = new HttpError('timeout', 'timed out');

test.each([
  [timeout, { kind: 'ComparisonTimedOut' }],
  [new ShortOfCpu('short of CPU', timeout), undefined],
  [new HttpError('refused', 'cannot connect'), undefined],
])('a timeout is blamed on the database only if the operator had CPU to spare: %s', async (error, fact) => {
  const matches = await compareData(nodeOf(new Member(hash(7))), [nodeOf(new ScriptedHttp(error))]);
  expect(matches).toEqual([{ kind: 'failed', cause: error.message, fact, isForbidden: false }]);
});
