/**
 * Finds startup problems: a missing or invalid myid file, data that cannot be loaded, and a server that was started
 * twice.
 */

import type { Setup } from "../../formats/containers/find-image.ts";
import { findCommonSetup } from "../evidence/config/container-definitions.ts";
import { showsMissingMyid } from "../evidence/pasted-text/myid-file-contents.ts";
import type { FailureCount } from "../evidence/server-log/count-error-messages.ts";
import type { ProcessTracker } from "../evidence/server-log/process-tracker.ts";
import { type Facts, findingFromFiles, findingFromLogs, graceMs } from "../facts/facts.ts";
import type { Finding } from "../model/finding.ts";
import { evidenceAt } from "../model/repeated-log-message.ts";
import { classifyBindError } from "../parse/bind-errors.ts";
import { classifyDiskError, isUnreadableDataError } from "../parse/java-errors.ts";
import { decodeAsLatin1 } from "../parse/java-properties-quirks.ts";
import { findDetachedDiskError, toDatabaseFinding, toDiskFinding } from "./storage-failures.ts";

/**
 * Finds logs which show that the same server was running twice at the same time.
 *
 * The first sign is that the timestamps of two processes overlap. A clock change can cause that too, so a second sign
 * is required: a port is already in use, or the server receives no votes.
 */
export function findLogsWithTwoProcesses({ lives, tallies, logs }: Facts): ProcessTracker[] {
  const portInUseErrors = tallies.of("cannot-listen").filter(({ cause }) => classifyBindError(cause) === "in-use");
  const receivesNoVotes = (stream: number) =>
    logs.some((log) => log.stream === stream && log.looking && log.heard.size === 0);
  return lives.filter(
    ({ overlappingStarts, shortestOverlapMs, stream }) =>
      overlappingStarts.length > 0 &&
      (portInUseErrors.some((tally) => tally.stream === stream) ||
        (shortestOverlapMs >= graceMs && receivesNoVotes(stream))),
  );
}

export const notInPeerList = /My id (-?\d+) not in the peer list/;

/** Returns the environment variables, such as ZOO_MY_ID, that configure these servers' Docker image, if known. */
export function containerSetup(facts: Facts, sids: readonly number[]): { readonly setup?: Setup } {
  const setup = findCommonSetup(facts, sids);
  return setup ? { setup } : {};
}

export function fullTextOf({ first, cause }: FailureCount): string {
  return `${first.text} ${cause}`;
}

/**
 * Matches the "myid file is missing" error for a Windows dataDir that has lost its backslashes. Java treats a backslash
 * in zoo.cfg as an escape character, so `C:\data\zk` becomes `C:datazk`.
 */
const pathWithoutBackslashes = /(?:^|[\s"])[A-Z]:(?![\\/]).*myid file is missing/i;

/** Reports myid files that are missing or do not contain a number, from logs, files and manifests. */
export function checkMyids(facts: Facts): Finding[] {
  const { tallies, myids, configs } = facts;
  const bad = myids.filter(({ id, text }) => id === undefined && !showsMissingMyid(text));
  const lacking = myids.filter(({ text }) => showsMissingMyid(text) && isOfDataDir(text, configs));
  const podFindings = facts.objects.flatMap(({ file, lines, sets }) =>
    sets.flatMap(({ wrongId, idVariable }) => {
      if (!wrongId) return [];
      const line = evidenceAt(file, wrongId.line - 1, lines[wrongId.line - 1]);
      const detail = { found: wrongId.text, field: wrongId.field, variable: idVariable ?? "" };
      return [findingFromFiles("error", [], [line], { kind: "myid-not-number", ...detail })];
    }),
  );
  return [
    ...podFindings,
    ...tallies.of("myid-missing", "myid-not-number").map((tally) => toMyidFinding(tally, facts)),
    ...lacking.map(({ evidence }) => findingFromFiles("error", [], [evidence], { kind: "myid-missing", cut: false })),
    ...bad.map(({ text, evidence }) =>
      findingFromFiles("error", [], [evidence], { kind: "myid-not-number", found: decodeAsLatin1(text) }),
    ),
  ];
}

/**
 * Checks that a shell error such as `cat: /data/myid: No such file` is about the right folder: the `dataDir` in
 * zoo.cfg. Also returns true if the error shows no folder or no `dataDir` is known.
 */
function isOfDataDir(text: string, configs: Facts["configs"]): boolean {
  const folder = /(\/[^\s'"‘“]*)\/myid/.exec(text)?.[1];
  const folders = configs.flatMap(({ settings }) => settings.get("dataDir")?.value.replace(/\/+$/, "") ?? []);
  return folder === undefined || folders.length === 0 || folders.includes(folder);
}

/** Matches the folders in which the official, Bitnami and Confluent Docker images of ZooKeeper write the myid file. */
const imageDataDirs = /^(?:\/data|\/bitnami\/zookeeper\/data|\/var\/lib\/zookeeper\/data)\/$/;

/**
 * Returns the name of the environment variable that sets a container's server id, such as ZOO_MY_ID, if there is one.
 */
function idVariableOf(sid: number, facts: Facts): { readonly variable?: string } {
  const { setup } = containerSetup(facts, [sid]);
  const [ofPods] = facts.objects.flatMap(({ sets }) => sets.flatMap(({ idVariable }) => idVariable ?? []));
  const variable = setup?.isIdSet ? setup.id : ofPods;
  return variable === undefined ? {} : { variable };
}

function toMyidFinding(tally: FailureCount, facts: Facts): Finding {
  const { sid, signature, args } = tally;
  if (signature === "myid-missing")
    return findingFromLogs("error", [sid], [tally], {
      ...{ kind: "myid-missing", cut: pathWithoutBackslashes.test(fullTextOf(tally)) },
      ...(/^(?:\/var)?\/tmp\//.test(args["path"] ?? "") && { swept: true }),
      // A Docker image writes myid to its standard folder, from a variable such as ZOO_MY_ID. If ZooKeeper looked in
      // another folder, record the variable, so that the report can explain why setting it did not help.
      ...(args["path"] && !imageDataDirs.test(args["path"]) && idVariableOf(sid, facts)),
    });
  // If the myid file is empty, ZooKeeper logs "serverid null is not a number".
  const loggedId = String(args["id"]);
  // If ZooKeeper rejected a myid that looks like a valid number, the file must start with an invisible byte order mark.
  // Make that mark visible.
  const id = /^\ufeff?\d{1,18}$/.test(loggedId) ? decodeAsLatin1(`\ufeff${loggedId.replace("\ufeff", "")}`) : loggedId;
  return findingFromLogs("error", [sid], [tally], {
    ...{ kind: "myid-not-number", found: id === "null" ? "" : id, ...idVariableOf(sid, facts) },
  });
}

export function findLoadFailures(facts: Facts): Finding[] {
  const { tallies } = facts;
  // A gap in the transaction log can make the server exit with an error. Report only that error, not the gap as well.
  const reported = new Set(tallies.of("database", "aborted", "cannot-go-on").map(({ stream }) => stream));
  const gaps = tallies.of("log-gap").filter(({ stream }) => !reported.has(stream));
  return [...tallies.of("database"), ...gaps].map((tally) => {
    const { sid } = tally;
    // The "Unable to load database" error may not say what is damaged. So collect the messages about a damaged snapshot
    // or transaction log from the same server log.
    const damaged = facts.tallies.of("log-damaged", "snapshot-damaged").filter(({ stream }) => stream === tally.stream);
    // If a user retyped the log by hand, the exception may be on the same line as the message.
    const inlineException = /(?:[a-z]\w*\.)+[A-Z]\w*Exception: .*/.exec(tally.first.text)?.[0];
    const cause =
      tally.cause || (inlineException ?? findDetachedDiskError(tally, facts) ?? damaged[0]?.first.text ?? "");
    if (tally.signature === "log-gap") {
      const said = tally.first.text;
      return toDatabaseFinding(tally, [tally], { said, reason: said }, facts);
    }
    const disk = classifyDiskError(cause);
    if (disk) {
      return toDiskFinding([sid], [tally], cause, isUnreadableDataError(cause) ? "unreadable" : disk, false);
    }
    return toDatabaseFinding(tally, [...damaged, tally], { said: cause, reason: cause }, facts);
  });
}
