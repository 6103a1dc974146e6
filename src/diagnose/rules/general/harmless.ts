/** Lines that look like trouble, and are none of the servers: told where a log has nothing else to say. */

import { groupBy } from "../../../trace/view/group-by.ts";
import { maxFragmentLines } from "../../evidence/server-log/fragments.ts";
import type { TailBuffer } from "../../evidence/server-log/tail-summary.ts";
import { findingFromFiles } from "../../facts/facts.ts";
import type { Finding } from "../../model/finding.ts";
import type { Harmless } from "../../model/findings/clients.ts";
import { evidenceAt } from "../../model/occurrence.ts";

const texts: readonly (readonly [Harmless, RegExp])[] = [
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
  // QuorumPeer.start, AdminServerFactory, which go on; a stand-alone server ends.
  ["admin", /Problem starting AdminServer(?! on address)|Unable to (?:start JettyAdminServer|load jetty)/],
];

/** One is no worry to anybody, unless somebody chose a few lines, and that is among them. */
const many = 2;

/**
 * @param logs those in which nothing is wrong, with the server of each where that is known
 * @param isSeen whether a leader is shown with its quorum: then a single line worries nobody
 * @param told what else is told: whatever one of these shows by such a line is no mere look
 */
export function harmlessFindings(
  logs: readonly { readonly file: string; readonly tail: TailBuffer; readonly sid: number | undefined }[],
  isSeen: boolean,
  told: readonly Finding[],
): Finding[] {
  const shown = new Set(told.flatMap(({ evidence }) => evidence.map(({ file, line }) => `${file}:${line}`)));
  const seen = logs.flatMap(({ file, tail, sid }) => {
    const lines = tail.isWhole ? tail.text.split(/\r?\n/) : [];
    return lines.flatMap((line, at) => {
      const what = texts.find(([, pattern]) => pattern.test(line))?.[0];
      const evidence = evidenceAt(file, at, line);
      return what ? [{ what, sid, evidence }] : [];
    });
  });
  const isChosen =
    !isSeen && logs.every(({ tail }) => tail.isWhole && tail.text.split("\n").length <= maxFragmentLines);
  return groupBy(seen, ({ what }) => what).flatMap((group): Finding[] => {
    const sids = [...new Set(group.flatMap(({ sid }) => sid ?? []))];
    const [{ what, evidence: first }] = group;
    const finding = findingFromFiles("note", sids, [first], { kind: "harmless", what });
    // Who is called in a longer log may have been there before, and gone.
    const isTold = isChosen || what === "admin" || (what !== "early" && group.length >= many);
    const isShown = group.some(({ evidence: { file, line } }) => shown.has(`${file}:${line}`));
    return !isTold || isShown ? [] : [{ ...finding, count: group.length }];
  });
}
