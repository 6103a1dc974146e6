import { groupBy } from "../../../../core/trace/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { maxFragmentLines } from "../../evidence/server-log/summary.ts";
import { findingFromFiles, type LogTail } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import { areAllNotes, type Finding, type FindingOf } from "../../model/finding.ts";
import type { Harmless } from "../../model/finding-types/client-problems.ts";
import { evidenceAt } from "../../model/occurrence.ts";

export const harmlessRule: Rule<"harmless"> = {
  kind: "harmless",
  summary:
    "A log has lines that look like a problem but are harmless. `diagnose` explains such lines only if it finds no " +
    "error and no warning.",
  severities: ["note"],
  needs: ["server logs"],
  basis: "observed",
  stage: "late",
  check: (facts, { reported }) => {
    if (!areAllNotes(reported) || facts.clients.length > 0) return [];
    return findHarmlessLines(
      [...facts.logsWithoutElections, ...facts.logTails],
      determineLeadership(facts).isSeen,
      reported,
    );
  },
};

const patterns: readonly (readonly [Harmless, RegExp])[] = [
  // A client closed its connection (NIOServerCnxn.doIO, or handleFailedRead since 3.6).
  [
    "hang-up",
    /Unable to read additional data from client|Exception causing close of session\S* ?0x\S*(?: due to \S+)?: Connection reset by peer|caught end of stream exception/,
  ],
  // A client's request failed, for example because a znode exists (PrepRequestProcessor.pRequest).
  ["refusal", /Got user-level KeeperException when processing/],
  // The server expired the session of a disconnected client (ZooKeeperServer.expire).
  ["expiry", /Expiring session 0x[\da-f]+, timeout of \d+ ?ms exceeded/],
  // A connection closed without a session, as after a four-letter word (NIOServerCnxn.closeSock, up to 3.5).
  ["command", /\(no session established for client\)/],
  // This connection error is harmless if the other server has not started yet (QuorumCnxManager.initiateConnection).
  ["early", /Cannot open channel to \d+ at election address/],
  // The AdminServer did not start. A member of an ensemble continues without it (QuorumPeer.start, AdminServerFactory).
  ["admin", /Problem starting AdminServer(?! on address)|Unable to (?:start JettyAdminServer|load jetty)/],
];

const minRepeats = 2;

function findHarmlessLines(
  logs: readonly LogTail[],
  hasLeader: boolean,
  reported: readonly Finding[],
): FindingOf<"harmless">[] {
  const shown = new Set(reported.flatMap(({ evidence }) => evidence.map(({ file, line }) => `${file}:${line}`)));
  const seen = logs.flatMap(({ file, tail, sid }) => {
    const lines = tail.isWhole ? tail.text.split(/\r?\n/) : [];
    return lines.flatMap((line, at) => {
      const what = patterns.find(([, pattern]) => pattern.test(line))?.[0];
      const evidence = evidenceAt(file, at, line);
      return what ? [{ what, sid, evidence }] : [];
    });
  });
  const isShortExcerpt =
    !hasLeader && logs.every(({ tail }) => tail.isWhole && tail.text.split("\n").length <= maxFragmentLines);
  return groupBy(seen, ({ what }) => what).flatMap((group): FindingOf<"harmless">[] => {
    const sids = [...new Set(group.flatMap(({ sid }) => sid ?? []))];
    const [{ what, evidence: first }] = group;
    const finding = findingFromFiles("note", sids, [first], { kind: "harmless", what });
    // "Cannot open channel" can also mean that a peer has stopped, so repeats do not make it harmless.
    const shouldReport = isShortExcerpt || what === "admin" || (what !== "early" && group.length >= minRepeats);
    const isShown = group.some(({ evidence: { file, line } }) => shown.has(`${file}:${line}`));
    return !shouldReport || isShown ? [] : [{ ...finding, count: group.length }];
  });
}
