/** Servers that do not start, or start as somebody else. */

import type { Setup } from "../deployment/images.ts";
import { areNamesZeroBased, sidFromName } from "../logs/identity/id-from-name.ts";
import { sidsOf, sortUnique } from "../trace/cluster/sids.ts";
import { groupBy } from "../trace/view/group-by.ts";
import { databaseFinding } from "./database-finding.ts";
import { diskFinding } from "./disk.ts";
import { classifyBindError, findDetachedDiskError } from "./ending.ts";
import { findCommonSetup } from "./evidence/config/container-setup.ts";
import { type MyidFile, showsMissingMyid } from "./evidence/config/myid.ts";
import { isDynamic } from "./evidence/config/zoo-cfg.ts";
import type { FailureCount } from "./evidence/server-log/failure-counts.ts";
import type { ProcessTracker } from "./evidence/server-log/process-tracker.ts";
import type { ServerLog } from "./evidence/server-log/server-log.ts";
import { type Facts, findingFromFiles, findingFromLogs, graceMs, singleOccurrence } from "./facts/facts.ts";
import type { Finding } from "./model/finding.ts";
import { evidenceAt } from "./model/occurrence.ts";
import { classifyDiskError, isUnreadableDataError } from "./parse/java-errors.ts";
import { decodeAsLatin1 } from "./parse/java-text.ts";
import { findBindRemedy, withHostBound } from "./rules/startup/cannot-bind.ts";

/** Two logs of one server may overlap by this much where one is the continuation of the other, in ms. */
const overlapMs = 1000;

export function startupFindings(about: Facts): Finding[] {
  const duplicates = duplicateFindings(about);
  return [
    ...duplicates,
    ...listFindings(about),
    ...myidFindings(about),
    ...withHostBound(bindFindings(about), about),
    ...databaseFindings(about),
  ];
}

/** Pairs of logs of which each says that it is of the same server, at the same time. */
export function findDuplicateServerLogs(logs: readonly ServerLog[]): [ServerLog, ServerLog][] {
  const spans = logs.map((log, at) => ({ log, at, begins: log.first.ms ?? 0, ends: log.last.ms ?? 0 }));
  const pairs: [number, number][] = [];
  // In the order of their beginnings, a log can only overlap those that have not ended yet.
  let running: typeof spans = [];
  for (const span of spans.sort((a, b) => a.begins - b.begins)) {
    if (span.ends - span.begins <= overlapMs) continue;
    running = running.filter(({ ends }) => ends - span.begins > overlapMs);
    for (const { log, at } of running) {
      if (log.sid === span.log.sid) pairs.push([Math.min(at, span.at), Math.max(at, span.at)]);
    }
    running.push(span);
  }
  pairs.sort((a, b) => a[0] - b[0] || a[1] - b[1]);
  return pairs.map(([one, other]) => [logs[one] as ServerLog, logs[other] as ServerLog]);
}

/**
 * Processes with one id whose logs were joined to one: the second finds the port of the first in use, or each is on a machine of
 * its own and hears nobody else. A clock that was put back looks like that for a moment.
 */
function joined({ lives, tallies, logs }: Facts): ProcessTracker[] {
  const taken = tallies.of("cannot-listen").filter(({ cause }) => classifyBindError(cause) === "in-use");
  const isDeaf = (stream: number) => logs.some((log) => log.stream === stream && log.looking && log.heard.size === 0);
  return lives.filter(
    ({ twins, twinMs, stream }) =>
      twins.length > 0 && (taken.some((tally) => tally.stream === stream) || (twinMs >= graceMs && isDeaf(stream))),
  );
}

function duplicateFindings(about: Facts): Finding[] {
  const { logs, tallies, myids, misnamed } = about;
  const sure = findDuplicateServerLogs(logs).filter(([{ sid }]) => !misnamed.has(sid));
  const inLogs = groupBy(sure, ([{ sid }]) => String(sid)).map((pairs) => {
    const twins = [...new Set(pairs.flat())];
    const failed = tallies.of("cannot-listen").filter(({ stream }) => twins.some((log) => log.stream === stream));
    const starts = twins.map((log) => singleOccurrence(log.start ?? log.first));
    // Several processes in one log are told apart by their lines.
    const isOne = new Set(twins.map(({ first }) => first.file)).size < twins.length;
    const files = twins.map(({ name }, at) => {
      const { file = "", line = 0 } = starts[at]?.first ?? {};
      return isOne ? (name ?? `${file}:${line}`) : file;
    });
    return findingFromLogs("error", sidsOf(twins), [...starts, ...failed], {
      kind: "duplicate-sid",
      how: "logs",
      files,
      free: [],
    });
  });
  const inOne = joined(about).map(({ sid, stream, twins }) => {
    const failed = tallies.of("cannot-listen").filter((tally) => tally.stream === stream);
    const files = twins.map(({ file, line }) => `${file}:${line}`);
    return findingFromLogs("error", [sid], [...twins.map(singleOccurrence), ...failed], {
      kind: "duplicate-sid",
      how: "logs",
      files,
      free: [],
    });
  });
  const known = new Set([...inLogs, ...inOne].flatMap(({ sids }) => sids));
  const again = groupBy(
    myids.filter((one) => one.id !== undefined && !isOfContainer(one, myids)),
    ({ id }) => String(id),
  ).filter((group) => group.length > 1 && !known.has(group[0].id ?? -1));
  const inFiles = again.length === 0 ? [] : [filesFinding(again.flat(), about)];
  // A server whose address is 0.0.0.0 to the others makes them call themselves: that is told as such.
  const calls = known.size + inFiles.length > 0 || logs.some(({ longest, looking }) => isDropped(longest, looking));
  const own = calls ? [] : groupBy(tallies.of("own-id"), ({ sid }) => String(sid));
  return [
    ...inLogs,
    ...inOne,
    ...inFiles,
    ...own.map((group) =>
      findingFromLogs("error", sidsOf(group), group, { kind: "duplicate-sid", how: "connection", files: [], free: [] }),
    ),
  ];
}

/** Whether a text shows the file that the image of a container wrote, which is in it, too. */
function isOfContainer({ id, host, evidence }: MyidFile, all: readonly MyidFile[]): boolean {
  return host === "" && all.some((one) => one.setup && one.id === id && one.evidence.file === evidence.file);
}

/** Myid files of which each has the id of another, and the ids that no file has in their place. */
function filesFinding(twins: readonly MyidFile[], about: Facts): Finding {
  const ids = sortUnique(new Set(twins.flatMap(({ id }) => id ?? [])));
  const all = about.myids.flatMap(({ id }) => id ?? []);
  const count = about.myids.length;
  const places = Array.from({ length: count }, (_, at) => at + 1);
  const free = all.every((id) => id > 0 && id <= count) && count > 2 ? places.filter((id) => !all.includes(id)) : [];
  const files = twins.map(({ file }) => file);
  const lines = twins.map(({ evidence }) => evidence);
  const [scaled, ...others] = new Set(twins.map((one) => one.scaled));
  const isOne = scaled !== undefined && others.length === 0;
  const detail = { kind: "duplicate-sid", how: "files", files, free, ...setUp(about, ids) } as const;
  return findingFromFiles("error", ids, lines, { ...detail, ...(isOne && { scaled }) });
}

function isDropped(...stretches: ServerLog["longest"][]): boolean {
  return stretches.some((looking) => [...(looking?.dropped ?? [])].some(([, { count }]) => count >= 3));
}

const strangerText = /My id (-?\d+) not in the peer list/;

function listFindings(about: Facts): Finding[] {
  const { tallies, members, myids, configs, logs } = about;
  const isChanged = configs.some((config) => isDynamic(config) && config.servers.size > 0);
  const isRefused = tallies.of("reconfig-refused").length > 0;
  const kind = {
    kind: "not-in-list",
    ...(isChanged && { dynamic: true as const }),
    ...(isRefused && { refused: true as const }),
  } as const;
  // Where the exception is below a line of its own, both say it: one is enough.
  const byMain = tallies.of("aborted").filter((tally) => strangerText.test(saidIn(tally)));
  const alone = tallies.of("not-in-list").filter(({ stream }) => !byMain.some((other) => other.stream === stream));
  // Who had a leader under that id has the right one.
  const wasMember = (id: number) =>
    about.formerMembers.has(id) || logs.some((log) => log.sid === id && Number.isFinite(log.foundMs));
  // Ids that were never in a known list are one mistake.
  const isStranger = (id: number) => members.sids.length > 0 && !members.has(id) && !wasMember(id);
  const keyOf = (tally: FailureCount) => (isStranger(Number(idIn(tally))) ? "strangers" : idIn(tally));
  const inLogs = groupBy([...byMain, ...alone], keyOf).map((group) => {
    const id = Number(idIn(group[0]));
    const ids = sortUnique(new Set(group.map((tally) => Number(idIn(tally)))));
    const listed = members.sids.filter((sid) => sid !== id);
    const detail = { ...kind, id, ids, listed, ...(wasMember(id) && { removed: true as const }) };
    return findingFromLogs("error", ids, group, { ...detail, ...setUp(about, ids) });
  });
  // Its own log says whether that keeps it from its start: a reconfiguration takes a server out that goes on.
  const isKnownBy = (id: number) =>
    inLogs.some((one) => one.ids.includes(id)) || logs.some(({ sid, state }) => sid === id && state);
  const strangers = configs.some(({ servers }) => servers.size > 0)
    ? myids.filter(({ id }) => id !== undefined && !members.has(id) && !isKnownBy(id))
    : [];
  const [first] = strangers;
  if (!first) return inLogs;
  const ids = sortUnique(strangers.flatMap(({ id }) => id ?? []));
  const lines = strangers.map(({ evidence }) => evidence);
  const detail = { ...kind, id: ids[0] ?? -1, ids, listed: members.sids, ...setUp(about, ids) } as const;
  return [...inLogs, findingFromFiles("error", ids, lines, detail)];
}

/** By which variables these get their ids, where they are containers. */
function setUp(about: Facts, sids: readonly number[]): { readonly setup?: Setup } {
  const setup = findCommonSetup(about, sids);
  return setup ? { setup } : {};
}

function idIn(tally: FailureCount): string {
  return String(strangerText.exec(saidIn(tally))?.[1]);
}

function saidIn({ first, cause }: FailureCount): string {
  return `${first.text} ${cause}`;
}

/** "C: oolszk-data\myid", of C:\tools\zk-data. */
const cutPath = /(?:^|[\s"])[A-Z]:(?![\\/]).*myid file is missing/i;

/** Ids that cannot be read; what else QuorumPeerMain.main gives up for is told of the process (`ending.ts`). */
function myidFindings(about: Facts): Finding[] {
  const { tallies, myids, configs } = about;
  const bad = myids.filter(({ id, text }) => id === undefined && !showsMissingMyid(text));
  const lacking = myids.filter(({ text }) => showsMissingMyid(text) && isOfDataDir(text, configs));
  const ofPods = about.objects.flatMap(({ file, lines, sets }) =>
    sets.flatMap(({ wrongId, idVariable }) => {
      if (!wrongId) return [];
      const line = evidenceAt(file, wrongId.line - 1, lines[wrongId.line - 1]);
      const detail = { found: wrongId.text, field: wrongId.field, variable: idVariable ?? "" };
      return [findingFromFiles("error", [], [line], { kind: "myid-not-number", ...detail })];
    }),
  );
  return [
    ...ofPods,
    ...tallies.of("myid-missing", "myid-not-number").map((tally) => myidFinding(tally, about)),
    ...lacking.map(({ evidence }) => findingFromFiles("error", [], [evidence], { kind: "myid-missing", cut: false })),
    ...bad.map(({ text, evidence }) =>
      findingFromFiles("error", [], [evidence], { kind: "myid-not-number", found: decodeAsLatin1(text) }),
    ),
  ];
}

/** Whether a myid file that is not there was sought where the server does, as far as configurations say. */
function isOfDataDir(text: string, configs: Facts["configs"]): boolean {
  const folder = /(\/[^\s'"‘“]*)\/myid/.exec(text)?.[1];
  const folders = configs.flatMap(({ settings }) => settings.get("dataDir")?.value.replace(/\/+$/, "") ?? []);
  return folder === undefined || folders.length === 0 || folders.includes(folder);
}

/** Where the usual images write the file. */
const ofImage = /^(?:\/data|\/bitnami\/zookeeper\/data|\/var\/lib\/zookeeper\/data)\/$/;

/** The variable by which a container gets its id, where one is set. */
function variableOf(sid: number, about: Facts): { readonly variable?: string } {
  const { setup } = setUp(about, [sid]);
  const [ofPods] = about.objects.flatMap(({ sets }) => sets.flatMap(({ idVariable }) => idVariable ?? []));
  const variable = setup?.isIdSet ? setup.id : ofPods;
  return variable === undefined ? {} : { variable };
}

function myidFinding(tally: FailureCount, about: Facts): Finding {
  const { sid, signature, args } = tally;
  if (signature === "myid-missing")
    return findingFromLogs("error", [sid], [tally], {
      ...{ kind: "myid-missing", cut: cutPath.test(saidIn(tally)) },
      ...(/^(?:\/var)?\/tmp\//.test(args["path"] ?? "") && { swept: true }),
      // Where the path is not known, or is that of the image, something else is wrong.
      ...(args["path"] && !ofImage.test(args["path"]) && variableOf(sid, about)),
    });
  // What Java reads from an empty file.
  const said = String(args["id"]);
  // What nobody sees is lost where logs are shown and copied: digits alone are a number.
  const id = /^\ufeff?\d{1,18}$/.test(said) ? decodeAsLatin1(`\ufeff${said.replace("\ufeff", "")}`) : said;
  return findingFromLogs("error", [sid], [tally], {
    ...{ kind: "myid-not-number", found: id === "null" ? "" : id, ...variableOf(sid, about) },
  });
}

/** Processes of which something here says why they do not start, by their streams. */
export function streamsWithStartupFinding({ tallies }: Facts): Set<number> {
  const byMain = tallies.of("aborted").filter((tally) => strangerText.test(saidIn(tally)));
  const known = tallies.of("myid-missing", "myid-not-number", "database", "not-in-list", "cannot-listen");
  return new Set([...byMain, ...known].map(({ stream }) => stream));
}

/** Addresses on which a server could not listen; what comes of two servers with one id is told there. */
function bindFindings(about: Facts): Finding[] {
  const { tallies, logs } = about;
  const double = new Set([...findDuplicateServerLogs(logs).flat(), ...joined(about)].map(({ stream }) => stream));
  const all = tallies.of("cannot-listen", "listener-left", "cannot-bind").filter(({ stream }) => !double.has(stream));
  const portOf = ({ signature }: FailureCount) => (signature === "cannot-bind" ? "quorum" : "election");
  const placeOf = (tally: FailureCount) => `${tally.sid} ${portOf(tally)}`;
  const nameless = new Set(all.filter(isUnresolved).map(placeOf));
  // A name that does not resolve is one cause, however many servers have it; so is an address of another host.
  const foreign = new Set(all.filter(({ cause }) => classifyBindError(cause) === "foreign").map(placeOf));
  // Nor is it told for each why it listens no longer, where nothing says that.
  const told = new Set(all.filter(({ signature }) => signature !== "listener-left").map(placeOf));
  const groups = groupBy(all, (tally) => {
    const place = placeOf(tally);
    if (nameless.has(place)) return portOf(tally);
    return foreign.has(place) ? `foreign ${portOf(tally)}` : told.has(place) ? place : "left";
  });
  return groups.map((group) => {
    const address = group.map(({ args }) => args["address"] ?? "").find((one) => one !== "") ?? "";
    const causes = group.map(({ cause }) => classifyBindError(cause));
    const why = group.some(isUnresolved) ? "unresolved" : (causes.find((one) => one !== "other") ?? "other");
    const detail = { kind: "cannot-bind", port: portOf(group[0]), address, inUse: why === "in-use", why } as const;
    const swapped = why === "foreign" && isSwapped(group, logs);
    const { setup } = setUp(about, []);
    if (why === "foreign" && setup && !setup.isIdSet)
      return findingFromLogs("error", sidsOf(group), group, { ...detail, unset: setup.id });
    const remedy = why === "foreign" ? findBindRemedy(about) : undefined;
    if (remedy) return findingFromLogs("error", sidsOf(group), group, { ...detail, ...remedy });
    return findingFromLogs("error", sidsOf(group), group, swapped ? { ...detail, swapped } : detail);
  });
}

/** Whether the log of each is called after another server: then so is the host. */
function isSwapped(group: readonly FailureCount[], logs: readonly ServerLog[]): boolean {
  const isFromZero = areNamesZeroBased(logs.map(({ first }) => first.file));
  const named = group.map(({ sid, first }) => ({ sid, name: sidFromName(first.file, isFromZero) }));
  return named.every(({ sid, name }) => name !== sid && name !== undefined);
}

function isUnresolved({ cause, args }: FailureCount): boolean {
  return /Unresolved address|UnknownHost/.test(cause) || (args["address"] ?? "").includes("<unresolved>");
}

function databaseFindings(about: Facts): Finding[] {
  const { tallies } = about;
  // Where only errors are logged, or copied, its exception is not there.
  const told = new Set(tallies.of("database", "aborted", "cannot-go-on").map(({ stream }) => stream));
  const gaps = tallies.of("log-gap").filter(({ stream }) => !told.has(stream));
  return [...tallies.of("database"), ...gaps].map((tally) => {
    const { sid } = tally;
    // Up to 3.4 what is wrong with a file is said in a line of its own.
    const damaged = about.tallies.of("log-damaged", "snapshot-damaged").filter(({ stream }) => stream === tally.stream);
    // Who types a line off may put the exception behind it.
    const behind = /(?:[a-z]\w*\.)+[A-Z]\w*Exception: .*/.exec(tally.first.text)?.[0];
    const cause = tally.cause || (behind ?? findDetachedDiskError(tally, about) ?? damaged[0]?.first.text ?? "");
    if (tally.signature === "log-gap") {
      const said = tally.first.text;
      return databaseFinding(tally, [tally], { said, reason: said }, about);
    }
    const disk = classifyDiskError(cause);
    if (disk) {
      return diskFinding([sid], [tally], cause, isUnreadableDataError(cause) ? "unreadable" : disk, false);
    }
    return databaseFinding(tally, [...damaged, tally], { said: cause, reason: cause }, about);
  });
}
