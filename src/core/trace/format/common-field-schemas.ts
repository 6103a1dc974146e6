import * as v from "valibot";

export const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
export const integerFrom = (min: number, description: string) =>
  v.pipe(v.number(), v.safeInteger(), v.minValue(min), v.description(description));
export const nonNegativeInteger = (description: string) => integerFrom(0, description);

export const sid = nonNegativeInteger("server id (myid)");
export const sids = v.array(sid);
export const time = v.pipe(v.number(), v.minValue(0), v.description("ms since the first event"));
export const zxidTransform = v.transform((text: string) => BigInt(text));
/** A zxid: `"0x…"` in a trace, and a bigint in memory. */
export const zxid = v.pipe(
  v.string(),
  v.regex(/^0x[0-9a-f]{1,16}$/),
  v.description("zxid, 64 bits, unsigned"),
  zxidTransform,
);
export const notMember = v.pipe(
  v.literal(false),
  v.description("false if the server is not a member and so cannot vote"),
);
export const memberList = v.pipe(sids, v.description("the sids in the server's zoo.cfg, if the servers' lists differ"));
export const serverState = v.picklist(["LOOKING", "FOLLOWING", "LEADING", "OBSERVING", "DOWN"]);

export const traceLine = integerFrom(2, "from logs: the line's number in the whole trace, whose header is line 1");

/** Only traces made from real logs have these. */
export const logOnlyFields = {
  inferred: v.optional(
    v.pipe(v.literal(true), v.description("the event was not logged, but inferred from other servers' logs")),
  ),
  at: v.optional(v.pipe(v.string(), v.description("the timestamp as written in the log"))),
  log: v.optional(v.pipe(v.string(), v.description("the log line that shows the event, as file:line"))),
  traceLine: v.optional(traceLine),
};
