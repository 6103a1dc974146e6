import type { Setup } from "../../formats/containers/find-image.ts";
import { findCommonSetup } from "../evidence/config/container-definitions.ts";
import { showsMissingMyid } from "../evidence/pasted-text/myid-file-contents.ts";
import type { FailureCount } from "../evidence/server-log/count-error-messages.ts";
import type { ProcessTracker } from "../evidence/server-log/process-tracker.ts";
import { type Facts, findingFromFiles, findingFromLogs, graceMs } from "../facts/facts.ts";
import type { Finding } from "../model/finding.ts";
import { evidenceAt } from "../model/occurrence.ts";
import { classifyBindError, classifyDiskError, isUnreadableDataError } from "../parse/java-errors.ts";
import { decodeAsLatin1 } from "../parse/java-properties-quirks.ts";
import { findDetachedDiskError, toDatabaseFinding, toDiskFinding } from "./storage-failures.ts";

/** A clock change also makes timestamps overlap, so a second sign is required: a port in use, or no votes. */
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

export function containerSetup(facts: Facts, sids: readonly number[]): { readonly setup?: Setup } {
  const setup = findCommonSetup(facts, sids);
  return setup ? { setup } : {};
}

export function fullTextOf({ first, cause }: FailureCount): string {
  return `${first.text} ${cause}`;
}

/** Java treats a backslash in zoo.cfg as an escape character, so `C:\data\zk` becomes `C:datazk`. */
const pathWithoutBackslashes = /(?:^|[\s"])[A-Z]:(?![\\/]).*myid file is missing/i;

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

/** For a shell error such as `cat: /data/myid: No such file`. Also true if either folder is unknown. */
function isOfDataDir(text: string, configs: Facts["configs"]): boolean {
  const folder = /(\/[^\s'"‘“]*)\/myid/.exec(text)?.[1];
  const folders = configs.flatMap(({ settings }) => settings.get("dataDir")?.value.replace(/\/+$/, "") ?? []);
  return folder === undefined || folders.length === 0 || folders.includes(folder);
}

/** Where the official, Bitnami and Confluent images write the myid file. */
const imageDataDirs = /^(?:\/data|\/bitnami\/zookeeper\/data|\/var\/lib\/zookeeper\/data)\/$/;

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
      // An image writes myid to its standard folder. If ZooKeeper looks elsewhere, setting the variable cannot help.
      ...(args["path"] && !imageDataDirs.test(args["path"]) && idVariableOf(sid, facts)),
    });
  // If the myid file is empty, ZooKeeper logs "serverid null is not a number".
  const loggedId = String(args["id"]);
  // If ZooKeeper rejected a valid number, the file must start with a byte order mark. Make the mark visible.
  const id = /^\ufeff?\d{1,18}$/.test(loggedId) ? decodeAsLatin1(`\ufeff${loggedId.replace("\ufeff", "")}`) : loggedId;
  return findingFromLogs("error", [sid], [tally], {
    ...{ kind: "myid-not-number", found: id === "null" ? "" : id, ...idVariableOf(sid, facts) },
  });
}

export function findLoadFailures(facts: Facts): Finding[] {
  const { tallies } = facts;
  // If a gap in the transaction log made the server exit, report only the exit.
  const reported = new Set(tallies.of("database", "aborted", "cannot-go-on").map(({ stream }) => stream));
  const gaps = tallies.of("log-gap").filter(({ stream }) => !reported.has(stream));
  return [...tallies.of("database"), ...gaps].map((tally) => {
    const { sid } = tally;
    // "Unable to load database" may not say what is damaged, but other messages in the same log do.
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
