import { z } from 'zod';
import { shownText, uint64 } from '../answer-fields.ts';
import { decodeAnswer } from '../decode-answer.ts';

// The parts of etcd's answers that are used, as protobuf's JSON has them: 64-bit numbers as decimal text, and no field that
// is zero, false or empty.

/** As `etcdctl member list` shows it. */
const id = uint64.refine((value) => value > 0n, 'is zero').transform((value) => value.toString(16));

const header = z.object({ cluster_id: id, member_id: id, raft_term: uint64.default(0n) });

const urls = z.array(z.string().max(2048)).max(64).default([]);

const member = z.object({
  ID: id,
  name: shownText.default(''),
  peerURLs: urls,
  clientURLs: urls,
  isLearner: z.boolean().default(false),
});
export type MemberAnswer = z.output<typeof member>;

const status = z.object({
  header,
  version: shownText,
  /** Absent: it knows none. */
  leader: id.optional(),
  /** Of the newest entry that it has applied. */
  raftTerm: uint64.default(0n),
  /** Of the newest entry that it knows to be committed. */
  raftIndex: uint64.default(0n),
  isLearner: z.boolean().default(false),
  /** Includes every active alarm, as protobuf's text format: `memberID:7 alarm:NOSPACE`. */
  errors: z.array(z.string()).default([]),
});
export type StatusAnswer = z.output<typeof status>;

const members = z.object({ header, members: z.array(member).min(1).max(64) });
export type MembersAnswer = z.output<typeof members>;

/** A token goes into a header as it is. */
const token = z.object({
  token: z
    .string()
    .max(16_384)
    .regex(/^[\x21-\x7e]+$/, 'is not a valid token'),
});

/** 3.5 passes some reasons on as its inner parts word them. */
const reason = z.string().transform((text) => text.replace(/^auth: /, 'etcdserver: '));

const refusal = z.object({ code: z.int(), message: reason });

export function decodeStatus(body: Uint8Array): StatusAnswer {
  return decodeAnswer(status, body);
}

/** What the list of members and a removal answer. */
export function decodeMembers(body: Uint8Array): MembersAnswer {
  return decodeAnswer(members, body);
}

export function decodeToken(body: Uint8Array): string {
  return decodeAnswer(token, body).token;
}

/** gRPC's code and text; `undefined`: the body is nothing of the kind, so it was not etcd's API that refused. */
export function decodeRefusal(body: Uint8Array): z.output<typeof refusal> | undefined {
  try {
    return decodeAnswer(refusal, body);
  } catch {
    return undefined;
  }
}
