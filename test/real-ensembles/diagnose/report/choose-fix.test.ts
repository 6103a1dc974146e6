// All languages word the same choice, so comparing them cannot show that a choice is wrong.
import { describe, expect, test } from "vitest";
import type { Known } from "../../../../src/real-ensembles/diagnose/messages/catalog.ts";
import {
  chooseFollowFix,
  chooseUnreachableFix,
} from "../../../../src/real-ensembles/diagnose/messages/connection-fix.ts";
import {
  chooseDatabaseFix,
  chooseStandAloneFix,
  findSenderToRepair,
} from "../../../../src/real-ensembles/diagnose/messages/data-fix.ts";
import { chooseQuorumFix } from "../../../../src/real-ensembles/diagnose/messages/election-fix.ts";
import type { FindingOf, Kind } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import type { MissingCause } from "../../../../src/real-ensembles/diagnose/model/finding-types/election.ts";
import { compareLanguages } from "../support/compare-languages.ts";
import { samples } from "../support/samples.ts";

/** Changes the first sample of a kind. The result may be a variant that no sample has, so its wording is compared too. */
function findingOf<K extends Kind>(kind: K, fields: Partial<FindingOf<NoInfer<K>>>): FindingOf<K> {
  const finding = { ...samples.find((one) => one.kind === kind), ...fields } as FindingOf<K>;
  expect(compareLanguages(finding)).toEqual([]);
  return finding;
}

const whileRunning = (...running: number[]): Known => ({
  running,
  readOnly: [],
  mayHave: () => true,
  mayBeAtLeast: () => true,
});

describe("without a quorum", () => {
  /** Of five servers, S1 looks for a leader, and the others are missing for these causes, from S2 on. */
  function lacking(causes: MissingCause[], more: Partial<FindingOf<"no-quorum">> = {}) {
    const missing = causes.map((why, at) => ({ sid: at + 2, why }));
    const support = { unit: "votes", have: 5 - causes.length, need: 3, of: 5 } as const;
    return findingOf("no-quorum", { looking: [1], missing, support, ...more });
  }

  test("only servers that are down are started", () => {
    const fix = chooseQuorumFix(lacking(["refused", "exited", "refused", "tls"]), whileRunning());
    expect(fix).toMatchObject({ kind: "start", down: [2, 3, 4], others: [5] });
  });

  test("a server that is known to run is not started", () => {
    const fix = chooseQuorumFix(lacking(["refused", "refused", "refused"]), whileRunning(2, 3));
    expect(fix).toMatchObject({ kind: "start", down: [4], others: [2, 3] });
  });

  test.each<[MissingCause[], object]>([
    [["mute", "unheard", "refused"], { kind: "outdated-list", restart: [2], down: [4] }],
    [["refused", "unheard", "silent"], { kind: "reconnect", restart: [3], down: [2] }],
    [["timeout", "silent", "no-route"], { kind: "check-path" }],
    [["tls", "tls", "silent"], { kind: "check-votes" }],
    [["timeout"], { kind: "start-blocking", down: [2] }],
    [["refused"], { kind: "restart-looking" }],
  ])("the causes %j lead to %j", (causes, expected) => {
    expect(chooseQuorumFix(lacking(causes), whileRunning())).toEqual(expected);
  });

  test("a firewall that is off is not blamed", () => {
    const finding = lacking(["timeout", "timeout", "timeout"], { unwalled: true, pinged: "all" });
    expect(chooseQuorumFix(finding, whileRunning())).toEqual({ kind: "no-firewall" });
  });
});

describe("for unreachable peers", () => {
  const choose = (fields: Partial<FindingOf<"unreachable">>, ...running: number[]) =>
    chooseUnreachableFix(
      findingOf("unreachable", {
        sids: [1],
        peers: [2, 3],
        cause: "refused",
        peerRuns: false,
        movedTo: null,
        ...fields,
      }),
      whileRunning(...running),
    );

  test("only those that do not run are started", () => {
    expect([choose({}, 2), choose({}, 2, 3)]).toEqual([{ kind: "start", down: [3] }, { kind: "allow-address" }]);
  });

  test("the server that uses an old address restarts, not the one that moved", () => {
    expect(choose({ movedTo: "10.0.0.9" })).toEqual({ kind: "moved", restart: [1] });
  });

  test("running servers whose connections time out in both directions need open ports", () => {
    expect(choose({ sids: [2, 3], cause: "timeout", peerRuns: true })).toEqual({ kind: "open-ports" });
  });
});

test("a follower's unknown error gets no advice about an exception that the input lacks", () => {
  const choose = (reason: string) => chooseFollowFix(findingOf("cannot-follow", { cause: "other", reason })).kind;
  expect([choose(""), choose("it broke")]).toEqual(["no-exception", "other"]);
});

test("a log with a gap is loaded only if no other server has the data", () => {
  const choose = (dataAdvice: NonNullable<FindingOf<"database">["dataAdvice"]>) =>
    chooseDatabaseFix(findingOf("database", { problem: "gap", dataAdvice }));
  expect(choose({ action: "restore", lost: "server" })).toBe("load-with-gap");
  expect(choose({ action: "replace" })).toBe("repair");
});

test("a standalone server may join the others only if it is the only standalone one", () => {
  const choose = (...sids: number[]) => chooseStandAloneFix(findingOf("stand-alone", { meant: true, sids, hosts: [] }));
  expect([choose(1), choose(1, 2)]).toEqual(["join-or-rebuild", "rebuild"]);
});

test("repeated acknowledgements for a wrong epoch lead to a repair of the sender, not of the leader", () => {
  const find = (count: number) => findSenderToRepair(findingOf("other-epoch", { sids: [3], from: 1, count }))?.sids;
  expect([find(1), find(2)]).toEqual([undefined, [1]]);
});
