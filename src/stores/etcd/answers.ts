import { z } from 'zod';
import { printableText, uint64 } from '../answer-fields.ts';
import { decodeResponse } from '../decode-answer.ts';

// The parts of etcd's answers that are used, as protobuf's JSON has them: 64-bit numbers as decimal text, and no field that
// is zero, false or empty.

/** As `etcdctl member list` shows it. */
const idSchema = uint64.refine((value) => value > 0n, 'is zero').transform((value) => value.toString(16));

const headerSchema = z.object({ cluster_id: idSchema, member_id: idSchema, raft_term: uint64.default(0n) });

const urlsSchema = z.array(z.string().max(2048)).max(64).default([]);

const memberSchema = z.object({
  ID: idSchema,
  name: printableText.default(''),
  peerURLs: urlsSchema,
  clientURLs: urlsSchema,
  isLearner: z.boolean().default(false),
});
export type EtcdMember = z.output<typeof memberSchema>;

const statusSchema = z.object({
  header: headerSchema,
  version: printableText,
  /** Absent: it knows none. */
  leader: idSchema.optional(),
  /** Of the newest entry that it has applied. */
  raftTerm: uint64.default(0n),
  /** Of the newest entry that it knows to be committed. */
  raftIndex: uint64.default(0n),
  isLearner: z.boolean().default(false),
  /** Includes every active alarm, as protobuf's text format: `memberID:7 alarm:NOSPACE`. */
  errors: z.array(z.string()).default([]),
});
export type StatusResponse = z.output<typeof statusSchema>;

const membersSchema = z.object({ header: headerSchema, members: z.array(memberSchema).min(1).max(64) });
export type MemberListResponse = z.output<typeof membersSchema>;

/** A token goes into a header as it is. */
const tokenSchema = z.object({
  token: z
    .string()
    .max(16_384)
    .regex(/^[\x21-\x7e]+$/, 'is not a valid token'),
});

/** 3.5 passes some reasons on as its inner parts word them. */
const reasonSchema = z.string().transform((text) => text.replace(/^auth: /, 'etcdserver: '));

const errorSchema = z.object({ code: z.int(), message: reasonSchema });

export function decodeStatus(body: Uint8Array): StatusResponse {
  return decodeResponse(statusSchema, body);
}

/** What the list of members and a removal answer. */
export function decodeMembers(body: Uint8Array): MemberListResponse {
  return decodeResponse(membersSchema, body);
}

export function decodeToken(body: Uint8Array): string {
  return decodeResponse(tokenSchema, body).token;
}

/** gRPC's code and text; `undefined`: the body is nothing of the kind, so it was not etcd's API that refused. */
export function decodeError(body: Uint8Array): z.output<typeof errorSchema> | undefined {
  try {
    return decodeResponse(errorSchema, body);
  } catch {
    return undefined;
  }
}
