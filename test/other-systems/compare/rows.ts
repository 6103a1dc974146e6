import type { Row } from "../../../src/other-systems/compare/results.ts";

/** Builds a row of a comparison. By default, the protocol elects S2 in 200 ms and has nothing else to report. */
export function row(protocol: string, changes: Partial<Row> = {}): Row {
  const { leader = 2 } = changes;
  return {
    protocol,
    leader,
    leading: leader === null ? [] : [leader],
    eligible: leader === null ? [] : [leader],
    messages: 10,
    withoutLeaderMs: leader === null ? null : 200,
    withoutServiceMs: leader === null ? null : 200,
    withoutServiceUntil: null,
    twoLeadersMs: 0,
    twoLeadersUntil: null,
    service: false,
    waitedForSession: false,
    lostLeader: true,
    up: [1, 2, 4],
    watches: null,
    attempts: null,
    write: "none",
    ...changes,
  };
}
