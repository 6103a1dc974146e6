import * as v from "valibot";
import { nonNegativeInteger, sid, time as t } from "../../core/trace/format/common-field-schemas.ts";

const term = nonNegativeInteger("Raft's term");
const index = nonNegativeInteger("log index, starting at 1");
const entries = v.pipe(
  v.array(v.looseObject({ term, count: nonNegativeInteger("number of consecutive entries") })),
  v.description("the entries, as runs with the same term"),
);
const logEnd = {
  lastLogTerm: nonNegativeInteger("term of the last entry in this server's log"),
  lastLogIndex: nonNegativeInteger("index of that entry"),
};

export const schemas = [
  v.looseObject({
    type: v.literal("candidate"),
    t,
    sid,
    term: v.pipe(term, v.description("the term for which the server requests votes")),
    pre: v.pipe(v.boolean(), v.description("true for a pre-vote, which does not start a term")),
    cause: v.picklist(["timeout", "pre-vote"]),
    ...logEnd,
  }),
  v.looseObject({
    type: v.literal("ballot"),
    t,
    sid,
    candidate: sid,
    term,
    pre: v.boolean(),
    granted: v.boolean(),
    why: v.picklist(["granted", "older-term", "already-voted", "log-behind", "leader-alive"]),
    voterTerm: term,
    ...logEnd,
    candidateLogTerm: nonNegativeInteger("term of the last entry of the candidate's log"),
    candidateLogIndex: nonNegativeInteger("index of that entry"),
    votedFor: v.optional(sid),
    leader: v.optional(sid),
    ignored: v.optional(v.pipe(v.literal(true), v.description("set if the voter sent no answer (check quorum)"))),
  }),
  v.looseObject({ type: v.literal("won"), t, sid, term, votes: v.array(sid) }),
  v.looseObject({ type: v.literal("term"), t, sid, term, was: term, from: sid, by: v.string() }),
  v.looseObject({
    type: v.literal("append"),
    t,
    sid,
    leader: sid,
    term,
    first: index,
    last: index,
    entries,
    noop: v.optional(
      v.pipe(v.literal(true), v.description("set for the empty entry that a leader appends at the start of its term")),
    ),
  }),
  v.looseObject({ type: v.literal("discard"), t, sid, leader: sid, term, first: index, last: index, entries }),
  v.looseObject({
    type: v.literal("commit"),
    t,
    sid,
    term,
    index,
    was: nonNegativeInteger("the previous commit index"),
  }),
];
