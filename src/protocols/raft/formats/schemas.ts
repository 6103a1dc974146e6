import * as v from "valibot";
import { nonNegativeInteger, sid, time as t } from "../../../trace/format/schema-fields.ts";

const term = nonNegativeInteger("Raft's term");
const index = nonNegativeInteger("place in the log, from 1");
const entries = v.pipe(
  v.array(v.looseObject({ term, count: nonNegativeInteger("entries in a row") })),
  v.description("runs of entries of a term"),
);
const logEnd = {
  lastLogTerm: nonNegativeInteger("term of the last entry of its log"),
  lastLogIndex: nonNegativeInteger("index of that entry"),
};

/** Schemas of Raft's trace events. */
export const schemas = [
  v.looseObject({
    type: v.literal("candidate"),
    t,
    sid,
    term: v.pipe(term, v.description("the term for which it asks")),
    pre: v.pipe(v.boolean(), v.description("only asks who would vote for it; no term begins")),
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
    noop: v.optional(v.pipe(v.literal(true), v.description("the entry with which a leader begins its term"))),
  }),
  v.looseObject({ type: v.literal("discard"), t, sid, leader: sid, term, first: index, last: index, entries }),
  v.looseObject({
    type: v.literal("commit"),
    t,
    sid,
    term,
    index,
    was: nonNegativeInteger("what it knew to be committed before"),
  }),
];
