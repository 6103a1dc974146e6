/**
 * Writes fixtures/oracle/one-server.ndjson. It feeds generated notifications, mostly from servers that have decided, to
 * ZooKeeper's real FastLeaderElection and records its reactions. See ../README.md for how to run it.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const here = fileURLToPath(new URL(".", import.meta.url));
const file = fileURLToPath(new URL("../../../../fixtures/oracle/one-server.ndjson", import.meta.url));
const classPath = ["zookeeper", "slf4j-log4j12", "log4j-1.2"].map((name) => `/usr/share/java/${name}.jar`);
const cases = 260;
/** The maximum share of cases that end without a leader. */
const undecidedShare = 0.3;

let seed = 20261201;

/** Returns a pseudo-random integer from 0 to `end` - 1 (the generator from Numerical Recipes). */
function below(end) {
  seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0;
  return Math.floor((seed / 2 ** 32) * end);
}

const one = (list) => list[below(list.length)];
const chance = (percent) => below(100) < percent;

/** Returns three to six random voters, sometimes with weights and groups, and sometimes an observer. */
function ensemble() {
  const hierarchical = chance(40);
  const size = hierarchical ? 4 + below(3) : one([3, 3, 5]);
  const voters = Array.from({ length: size }, (_, index) => ({
    sid: index + 1,
    ...(hierarchical && { weight: one([0, 1, 1, 2]), group: 1 + (index % (size > 4 ? 3 : 2)) }),
  }));
  return chance(30) ? [...voters, { sid: size + 1, role: "observer" }] : voters;
}

/** Returns a random case: slightly inconsistent reports about one leader, mixed with other notifications. */
function newCase() {
  const servers = ensemble();
  const voters = servers.filter(({ role }) => role === undefined).map(({ sid }) => sid);
  const sid = chance(20) ? servers.at(-1).sid : one(voters);
  const leader = one(voters);
  const electionEpoch = 1 + below(3);
  const server = { sid, zxid: below(2), epoch: below(2), electionEpoch: chance(70) ? electionEpoch - 1 : below(4) };
  const hears = Array.from({ length: 2 + below(6) }, () => {
    const from = one(servers.map((each) => each.sid).filter((other) => other !== sid));
    if (!voters.includes(from)) {
      return { from, state: "LOOKING", leader: null, zxid: 0, peerEpoch: 0, electionEpoch: below(4) };
    }
    const looking = chance(20);
    const elected = chance(looking ? 50 : 90) ? leader : one(voters);
    return {
      from,
      state: looking ? "LOOKING" : elected === from ? "LEADING" : "FOLLOWING",
      leader: elected,
      zxid: below(2),
      peerEpoch: below(3),
      electionEpoch: chance(80) ? electionEpoch : below(4),
    };
  });
  return { servers, server, hears };
}

/** Formats a case as an input line for OneServer.java. */
function lineOf({ servers, server: { sid, zxid, epoch, electionEpoch }, hears }) {
  const members = servers.map((each) => `server.${each.sid}=127.0.0.1:1:2:${each.role ?? "participant"};3`);
  const grouped = servers.filter(({ group }) => group !== undefined);
  const weights = grouped.map((each) => `weight.${each.sid}=${each.weight}`);
  const groups = [...new Set(grouped.map(({ group }) => group))].map((group) => {
    const sids = grouped.filter((each) => each.group === group).map((each) => each.sid);
    return `group.${group}=${sids.join(":")}`;
  });
  const notifications = hears.map((each) => {
    const leader = each.leader ?? "-9223372036854775808";
    return [each.from, each.state, leader, each.zxid, each.electionEpoch, each.peerEpoch].join(":");
  });
  return [[...members, ...groups, ...weights].join(), sid, zxid, epoch, electionEpoch, ...notifications].join(" ");
}

/** Merges consecutive identical notifications to different servers into one entry. */
function mergeNotifications(sent) {
  const all = [];
  for (const { to, ...notification } of sent) {
    const last = all.at(-1);
    if (last && !last.to.includes(to) && JSON.stringify(last.notification) === JSON.stringify(notification))
      last.to.push(to);
    else all.push({ to: [to], notification });
  }
  return all.map(({ to, notification }) => ({ to, ...notification }));
}

function run(classes, all) {
  const options = ["rest=OFF", "level=OFF", "file=/dev/null", "size=1MB", "layout=%m%n"].map(
    (each) => `-Drecord.${each}`,
  );
  const output = execFileSync(
    "java",
    [
      "-XX:+UseSerialGC",
      "-XX:TieredStopAtLevel=1",
      `-Dlog4j.configuration=file:${here}../log4j.properties`,
      ...options,
      "-cp",
      [classes, ...classPath].join(":"),
      "org.apache.zookeeper.server.quorum.OneServer",
      "16",
    ],
    { input: all.map(lineOf).join("\n"), encoding: "utf8", timeout: 300_000, maxBuffer: 2 ** 28 },
  );
  return output.trimEnd().split("\n");
}

const classes = mkdtempSync(join(tmpdir(), "one-server-"));
try {
  execFileSync("javac", ["-nowarn", "-cp", classPath.join(":"), "-d", classes, join(here, "OneServer.java")]);
  const all = Array.from({ length: 3 * cases }, newCase);
  const [first, second] = [run(classes, all), run(classes, all)];
  const same = all.flatMap((each, at) => (first[at] === second[at] ? [{ ...each, ...JSON.parse(first[at]) }] : []));
  const undecided = same.filter(({ outcome }) => outcome.state === "LOOKING").slice(0, cases * undecidedShare);
  const decided = same.filter(({ outcome }) => outcome.state !== "LOOKING").slice(0, cases - undecided.length);
  const lines = [...decided, ...undecided].map(({ server, hears, sent, ...rest }, at) => {
    const hex = (each) => ({ ...each, zxid: `0x${each.zxid.toString(16)}` });
    const { servers, outcome } = rest;
    return JSON.stringify({
      ...{
        name: `one-${at + 1}`,
        servers,
        server: hex(server),
        hears: hears.map(hex),
        outcome,
        sent: mergeNotifications(sent),
      },
    });
  });
  writeFileSync(file, `${lines.join("\n")}\n`);
  process.stdout.write(`${all.length} cases, ${same.length} the same twice, ${lines.length} kept\n`);
} finally {
  rmSync(classes, { recursive: true });
}
