// Turns a recorded run into logs as operators have them: rotated away, cut short, filtered, or on another clock.
// The truth stays the same.
import fs from "node:fs";
import { gunzipSync, gzipSync } from "node:zlib";

export const parseTime = (text) => Date.parse(`${text.slice(0, 23).replace(" ", "T").replace(",", ".")}Z`);
const formatTime = (ms) => new Date(ms).toISOString().slice(0, 23).replace("T", " ").replace(".", ",");
const dayMs = 86_400_000;

/** An entry is a line with a timestamp, and the stack trace below it. */
const splitEntries = (log) => log.split(/(?<=\n)(?=\d{4}-\d\d-\d\d )/);
export const readEntries = (log) => splitEntries(log).map((text) => ({ ms: parseTime(text), text }));
const splitLines = (log) => log.split(/(?<=\n)/);
const splitProcesses = (log) => log.split(/(?<=\n)(?=\S+ \S+ \[myid:\].*Reading configuration from)/);
const keepEntries = (log, isKept) =>
  splitEntries(log)
    .filter((entry) => isKept(parseTime(entry), entry))
    .join("");
const mapTimes = (log, change) => log.replace(/^\d{4}-\S+ \S+/gm, (at) => formatTime(change(parseTime(at))));

// ---- A kind is a function that changes a run. `run.logs` maps each sid to its files, and each file name to its text.

/** `change` returns the new text of a file, or several files. */
function changeLog(run, sid, change) {
  if (!run.logs.has(sid)) return;
  const files = Object.entries(run.logs.get(sid)).flatMap(([name, text]) => {
    const changed = change(text, run);
    return typeof changed === "string" ? [[name, changed]] : Object.entries(changed);
  });
  run.logs.set(sid, Object.fromEntries(files));
}

const each = (change) => (run) => {
  for (const sid of run.sids) changeLog(run, sid, change);
};
const one = (role, change) => (run) => changeLog(run, run[role], change);
const only = (role) => (run) => {
  run.logs = new Map([[run[role], run.logs.get(run[role])]]);
};
const without = (sid) => (run) => {
  run.isValid &&= run.logs.delete(sid);
};
const skew = (role, ms) => (run) => {
  run.aheadMs.set(run[role], (run.aheadMs.get(run[role]) ?? 0) + ms);
};
const grep = (pattern) =>
  each((log) =>
    splitLines(log)
      .filter((line) => pattern.test(line))
      .join(""),
  );
const tail = (count) => each((log) => splitLines(log).slice(-count).join(""));
const rotate = (name) =>
  each((log, { duringMs }) => ({
    [name]: keepEntries(log, (ms) => ms <= duringMs),
    "zookeeper.log": keepEntries(log, (ms) => ms > duringMs),
  }));
/** A server that has run for weeks has only routine lines before the first fault. */
const age = (routine) => each((log, { calmMs }) => keepEntries(log, (ms, text) => ms > calmMs || routine.test(text)));
const dropConfigs = (run) => {
  run.hasConfigs = false;
};
const kubectl = (change) => (run) => {
  dropConfigs(run);
  each((log) => change(splitProcesses(log)))(run);
};

/** The start was 20 days before the first fault, and routine lines go on for 10 days after the run. */
function spreadOverMonth(run) {
  const { truth, calmMs } = run;
  run.isValid &&= truth.final.servers.every(({ mode }) => ["leader", "follower", "observer"].includes(mode));
  each((log) => {
    const routine = splitLines(log).findLast((line) => line.includes("Committing global session")) ?? "";
    return (
      mapTimes(log, (ms) => (ms > calmMs ? ms : ms - 20 * dayMs)) + mapTimes(routine, () => truth.end + 10 * dayMs)
    );
  })(run);
}

/** These keep every line about the faults, so the report should miss nothing. */
const completeKinds = {
  intact: () => {},
  aged: age(/Committing global session|Creating new log file/),
  "aged-but-role": age(/Committing global session|Creating new log file| - broadcast/),
  month: spreadOverMonth,
  rotated: rotate("zookeeper.log.1"),
  "rotated-gz": rotate("zookeeper.log.1.gz"),
  "skew-3s": skew("victim", 3000),
  "skew-40s": skew("victim", -40_000),
  "skew-5min": skew("victim", 300_000),
  "zone-8h": skew("victim", 8 * 3_600_000),
  "zone-5.5h": skew("witness", 5.5 * 3_600_000),
};

/** With these, the report may say less. */
const lossyKinds = {
  "no-cfg": dropConfigs,
  "aged-quiet": age(/Creating new log file/),
  "rotated-lost-one": one("witness", (log, { duringMs }) => keepEntries(log, (ms) => ms > duringMs)),
  "rotated-lost-all": each((log, { duringMs }) => keepEntries(log, (ms) => ms > duringMs)),
  "tail-50": tail(50),
  "tail-200": tail(200),
  "tail-1000": tail(1000),
  "early-victim": one("victim", (log, { duringMs }) => keepEntries(log, (ms) => ms <= duringMs)),
  "early-witness": one("witness", (log, { fault }) => keepEntries(log, (ms) => ms <= fault.from - 500)),
  kubectl: kubectl((logs) => logs.at(-1)),
  "kubectl-previous": kubectl((logs) => ({ "zookeeper.log": logs.at(-1), "previous.log": logs.at(-2) ?? "" })),
  "kubectl-only-previous": kubectl((logs) => logs.at(-2) ?? logs.at(-1)),
  warn: each((log) => keepEntries(log, (_, text) => /^\S+ \S+ \S+ - (WARN|ERROR)/.test(text))),
  seconds: (run) => run.formats.push((log) => log.replace(/^(\d{4}-\S+ [\d:]+),\d+/gm, "$1")),
  "no-date": (run) => run.formats.push((log) => log.replace(/^\d{4}-\S+ ([\d:]+),/gm, "$1.")),
  "only-victim": only("victim"),
  "only-witness": only("witness"),
  ...Object.fromEntries([1, 2, 3, 4, 5].map((sid) => [`without-${sid}`, without(sid)])),
  "grep-error": grep(/error|warn|exception/i),
  "grep-leader": grep(/leader/i),
  "grep-election": grep(/election/i),
  "grep-states": grep(/looking|leading|following/i),
};

const kinds = { ...completeKinds, ...lossyKinds };
const clocks = Object.keys(kinds).filter((kind) => /^(skew|zone)-/.test(kind));

/** A plus sign combines kinds. */
export const groups = {
  complete: [
    ...Object.keys(completeKinds),
    ...clocks.map((clock) => `aged+${clock}`),
    "aged+rotated",
    "rotated+skew-40s",
    "aged+rotated-gz+zone-8h",
    "aged+skew-40s+zone-5.5h",
  ],
  lossy: [...Object.keys(lossyKinds), "aged-quiet+zone-8h"],
};

export const isKind = (kind) => kind.split("+").every((part) => Object.hasOwn(kinds, part));
export const isComplete = (kind) => kind.split("+").every((part) => Object.hasOwn(completeKinds, part));

export function readRun(folder) {
  const truth = JSON.parse(fs.readFileSync(`${folder}/truth.json`, "utf8"));
  const sids = truth.final.servers.map(({ sid }) => sid);
  const readLog = (sid) => gunzipSync(fs.readFileSync(`${folder}/zk${sid}/zookeeper.log.gz`)).toString();
  const logs = new Map(sids.map((sid) => [sid, readLog(sid)]));
  const entries = new Map(sids.map((sid) => [sid, readEntries(logs.get(sid))]));
  return { folder, truth, sids, logs, entries };
}

/**
 * Returns undefined if the kind does not apply to the run. Otherwise:
 * - `files` maps names such as zk1/zookeeper.log to their contents
 * - `aheadMs` says how far a server's clock is ahead
 * - `given` has the remaining text of each server's log, with the true times
 */
export function degrade({ folder, truth, sids, logs }, kind) {
  const fault = truth.faults.at(-1);
  // The victim is the first server that the last fault hit. The witness is another one: the last leader, if possible.
  const victim = fault.sids[0] ?? sids[0];
  const run = {
    truth,
    sids,
    fault,
    victim,
    witness: [truth.final.leader, ...sids].find((sid) => sid && sid !== victim),
    calmMs: truth.faults[0].from - 2000,
    duringMs: (fault.from + (fault.to ?? truth.end)) / 2,
    logs: new Map([...logs].map(([sid, log]) => [sid, { "zookeeper.log": log }])),
    aheadMs: new Map(),
    formats: [],
    hasConfigs: true,
    isValid: true,
  };
  for (const part of kind.split("+")) kinds[part](run);
  if (!run.isValid) return undefined;
  const files = {};
  for (const [sid, named] of run.logs) {
    for (const [name, text] of Object.entries(named)) {
      if (text !== "") files[`zk${sid}/${name}`] = writeLog(name, text, run.aheadMs.get(sid), run.formats);
    }
    for (const name of run.hasConfigs ? ["zoo.cfg", "myid"] : []) {
      files[`zk${sid}/${name}`] = fs.readFileSync(`${folder}/zk${sid}/${name}`, "utf8");
    }
  }
  const given = new Map([...run.logs].map(([sid, named]) => [sid, Object.values(named).join("")]));
  return { files, aheadMs: run.aheadMs, given };
}

function writeLog(name, text, aheadMs, formats) {
  let log = aheadMs ? mapTimes(text, (ms) => ms + aheadMs) : text;
  for (const format of formats) log = format(log);
  return name.endsWith(".gz") ? gzipSync(log, { level: 1 }) : log;
}
