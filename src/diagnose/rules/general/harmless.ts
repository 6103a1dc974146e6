import { groupBy } from "../../../trace/view/group-by.ts";
import type { Rule } from "../../engine/rule.ts";
import { maxFragmentLines } from "../../evidence/server-log/detect-log-excerpt.ts";
import { findingFromFiles, type LogTail } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import type { Finding } from "../../model/finding.ts";
import { areAllNotes, type FindingOf } from "../../model/finding-helpers.ts";
import type { Harmless } from "../../model/findings/clients.ts";
import { evidenceAt } from "../../model/repeated-log-message.ts";

export const harmlessRule: Rule<"harmless"> = {
  kind: "harmless",
  summary: "Lines that look like trouble but are harmless, in a short log that shows nothing else.",
  severities: ["note"],
  needs: ["server logs"],
  basis: "observed",
  stage: "late",
  check: (facts, { reported }) => {
    // A client's own log says better what happened to its session.
    if (!areAllNotes(reported) || facts.clients.length > 0) return [];
    return findHarmlessLines(
      [...facts.logsWithoutElections, ...facts.logTails],
      determineLeadership(facts).isSeen,
      reported,
    );
  },
};

const patterns: readonly (readonly [Harmless, RegExp])[] = [
  // NIOServerCnxn.doIO, handleFailedRead from 3.6.
  [
    "hang-up",
    /Unable to read additional data from client|Exception causing close of session\S* ?0x\S*(?: due to \S+)?: Connection reset by peer|caught end of stream exception/,
  ],
  // PrepRequestProcessor.pRequest.
  ["refusal", /Got user-level KeeperException when processing/],
  // ZooKeeperServer.expire.
  ["expiry", /Expiring session 0x[\da-f]+, timeout of \d+ ?ms exceeded/],
  // NIOServerCnxn.closeSock, up to 3.5.
  ["command", /\(no session established for client\)/],
  // QuorumCnxManager.initiateConnection.
  ["early", /Cannot open channel to \d+ at election address/],
  // QuorumPeer.start and AdminServerFactory continue after this. A standalone server exits.
  ["admin", /Problem starting AdminServer(?! on address)|Unable to (?:start JettyAdminServer|load jetty)/],
];

/** A single line worries nobody, unless it is one of a few that the user picked. */
const minRepeats = 2;

/**
 * Skips lines that a reported finding quotes. `isSeen` says whether a leader with a quorum is shown; then a single
 * line is skipped too.
 */
function findHarmlessLines(
  logs: readonly LogTail[],
  isSeen: boolean,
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
  const isChosen =
    !isSeen && logs.every(({ tail }) => tail.isWhole && tail.text.split("\n").length <= maxFragmentLines);
  return groupBy(seen, ({ what }) => what).flatMap((group): FindingOf<"harmless">[] => {
    const sids = [...new Set(group.flatMap(({ sid }) => sid ?? []))];
    const [{ what, evidence: first }] = group;
    const finding = findingFromFiles("note", sids, [first], { kind: "harmless", what });
    // In a longer log, the unreachable peer may have been up before, and gone since.
    const shouldReport = isChosen || what === "admin" || (what !== "early" && group.length >= minRepeats);
    const isShown = group.some(({ evidence: { file, line } }) => shown.has(`${file}:${line}`));
    return !shouldReport || isShown ? [] : [{ ...finding, count: group.length }];
  });
}
