import { expect, test } from "vitest";
import type { Entry } from "../../../../src/real-ensembles/logs/records.ts";
import { CausalOrder } from "../../../../src/real-ensembles/logs/server-states/causal-order.ts";

const recordOf = (sid: number, entry: Entry) => ({
  file: `${sid}.log`,
  line: 1,
  stream: sid,
  sid,
  at: "",
  ms: 0,
  entry,
});

/** Returns the server whose record comes first, if S1 and S2 are LOOKING and log these entries in the same second. */
function findFirst(ofServer1: Entry, ofServer2: Entry): number | undefined {
  const order = new CausalOrder();
  for (const sid of [1, 2]) order.note(recordOf(sid, { kind: "look", zxid: 0n }));
  const pending = (sid: number, entry: Entry) =>
    [{ sid, log: sid, records: [recordOf(sid, entry)], at: 0 }, 0] as const;
  return order.first([pending(1, ofServer1), pending(2, ofServer2)])?.[0].sid;
}

test("a notification from a LEADING server comes after that server's decision, and a vote comes before it", () => {
  const vote = { leader: 2, zxid: 0n, peerEpoch: 0, electionEpoch: 1 };
  const notification = { kind: "notification", from: 2, vote, myState: "LOOKING", release: "3.6.0" } as const;
  const decision = { kind: "state", state: "LEADING" } as const;
  expect(findFirst({ ...notification, state: "LEADING" }, decision)).toBe(2);
  expect(findFirst({ ...notification, state: "LOOKING" }, decision)).toBe(1);
});
