import { execFileSync } from "node:child_process";
import {
  appendFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { epochOf, makeZxid } from "../../../src/core/zxid.ts";
import { buildDataFiles } from "../../../src/real-ensembles/lab/data-files.ts";
import { tarOf } from "../../real-ensembles/archives/build-archive.ts";
import { disks, truth } from "../../real-ensembles/data-directories/data-files/helpers.ts";
import { slowTest } from "../../support/tiers.ts";
import { argumentsOf, run, runIn } from "../fake-io.ts";

const root = mkdtempSync(join(tmpdir(), "zk-elect-disks-"));
afterAll(() => rmSync(root, { recursive: true }));

/** Creates a folder with copies of the given fixtures, and with the given files. */
function folderWith(copies: Record<string, string>, files: Record<string, string | Uint8Array> = {}): string {
  const folder = mkdtempSync(join(root, "case-"));
  for (const [to, from] of Object.entries(copies)) cpSync(join(disks, from), join(folder, to), { recursive: true });
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return folder;
}

/** Creates an ensemble. Each server has a snapshot, and ranges of logged transactions as [epoch, first, last]. */
function ensembleWith(...servers: [snapshot: bigint, ...logged: [number, number, number][]][]): string {
  const files = servers.flatMap(([snapshot, ...logged], at) => {
    const log = logged.flatMap(([epoch, first, last]) =>
      Array.from({ length: last - first + 1 }, (_, count) => makeZxid(epoch, first + count)),
    );
    const epoch = epochOf(log.at(-1) ?? snapshot);
    const data = buildDataFiles({ currentEpoch: epoch, acceptedEpoch: epoch, snapshot, log });
    const named = [...data].map(([name, bytes]) => [`zk${at + 1}/version-2/${name}`, bytes]);
    return [[`zk${at + 1}/myid`, `${at + 1}\n`], ...named];
  });
  return folderWith({}, Object.fromEntries(files));
}

const runAt = (folder: string, line: string) => runIn(folder, argumentsOf(`zk-elect ${line}`));
const textOf = async (folder: string, line: string) => (await runAt(folder, line)).out.replace(/\s+/g, " ");
const quorumsOf = async (folder: string, input: string) =>
  JSON.parse((await runAt(folder, `explain ${input} --json`)).out).quorums;

async function traceOf(folder: string, input: string) {
  const { out, err } = await runAt(folder, `simulate ${input} --json`);
  if (out === "") throw new Error(err);
  return out
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
}

async function votesOf(folder: string, input: string): Promise<string> {
  const [{ cluster }] = await traceOf(folder, input);
  const servers: { sid: number; zxid: string; epoch: number }[] = cluster.servers;
  return servers.map(({ sid, zxid, epoch }) => `S${sid} ${zxid} epoch ${epoch}`).join(", ");
}

const votesOfOneWiped = "S1 0x10000000f epoch 1, S2 0x0 epoch 0, S3 0x100000007 epoch 1";
const zooCfg = (...sids: number[]) => sids.map((sid) => `server.${sid}=zk${sid}:2888:3888\n`).join("");

describe.each(truth.filter(({ start }) => start !== "alone"))("real ensemble $input, started as $start", (row) => {
  const { input, start, real, comment } = row;
  const [, leader, syncs = "", missing = ""] = /^leader S(\d); (.*); znodes missing afterwards: (.*)/.exec(real) ?? [];

  test("the simulation has the same first votes, leader and synchronizations", async () => {
    expect(await votesOf(disks, input)).toBe(comment.replace(/.*first votes: /, ""));
    const trace = await traceOf(disks, `${input} --start ${start}`);
    expect(trace.at(-1).leader).toBe(Number(leader));
    const learners = trace.filter(({ sid, detail }) => detail?.mode && sid !== detail.leader);
    const modes = new Set(learners.map(({ sid, detail }) => `S${sid} ${detail.mode}`));
    expect([...modes].sort()).toEqual(syncs.match(/S\d (?:DIFF|TRUNC|SNAP)/g));
  });

  test("explain predicts whether the leader lacks writes, and never denies that they were acknowledged", async () => {
    const first = start.split(",")[0]?.split("+").map(Number) ?? [];
    const quorums: { servers: number[]; leader: number; lacks: unknown[] }[] = await quorumsOf(disks, input);
    const quorum = quorums.find(({ servers }) => servers.every((sid) => first.includes(sid)));
    expect(quorum?.leader).toBe(Number(leader));
    const [, acknowledged] = new RegExp(`S${leader} \\d+ \\((\\d+) acknowledged`).exec(missing) ?? [];
    expect(quorum?.lacks.length !== 0).toBe(acknowledged !== undefined);
    if (Number(acknowledged) > 0) expect(quorum).toMatchObject({ mayBeAcknowledged: true });
    expect(quorum).toMatchObject({ cannotJoin: syncs.includes("S1 does not join") ? [1] : [] });
  });
});

describe("explain", () => {
  test.each([
    [
      "one-wiped",
      "Stop S2, if running. Start only S1 and S3. Wait for a leader. Then start S2. S1 must be in the first quorum: only S1 has the writes 1:8 to 1:15.",
    ],
    ["two-empty-epoch-1", "Stop S3, if running. Start only S1 and S2. Wait for a leader. Then start S3."],
    [
      "five-diverged",
      "Do not start the servers yet. No leader has everything: even S2 lacks the writes 1:8 to 1:10. If you can give up those writes, copy the version-2 folders, and keep to this order. Stop S3 and S4, if running. Start only S1, S2 and S5. Wait",
    ],
    ["ahead-in-old-epoch", "Do not start the servers yet. No leader has everything: even S3 lacks the writes 1:8"],
    [
      "snapshot-hole",
      "Stop S3, if running. Start only S1 and S2. Wait for a leader. S3 must not be in the first quorum: it would win with worse data than others have. S3 has a hole",
    ],
    [
      "snapshot-hole/zk1 snapshot-hole/zk2 leader-ahead/zk3",
      "Do not start the servers yet. No start order keeps all writes: S3 logged other writes than S2 under the same zxids.",
    ],
    ["observers", "The servers can start in any order: every first quorum"],
    ["two-wiped", "The disks do not show a safe start order: a snapshot hides whether S3 has the writes of S1."],
    [
      "cut-snapshot",
      "Do not start the servers yet. No leader has everything: even S2 lacks the writes 1:9 to 1:12. If you can give up those writes, copy the version-2 folders, and keep to this order. Stop S3, if running. Start only S1 and S2. Wait for a leader. The disks",
    ],
    ["one-wiped/zk1 one-wiped/zk3", "To find a safe start order, pass the data directories of the other servers too."],
    [
      "one-wiped --down 1",
      "This advice leaves out S1, which is down but has writes that the leader lacks. Without S1, no leader has everything",
    ],
    ["one-wiped --down 2", "The servers can start in any order, if they are all the voters:"],
    ["snapshot-hole --down 1", "Do not start the servers yet"],
    ["one-wiped/zk1 --servers 3", "Too few servers can start to form a quorum."],
    [
      "single-servers/after-snap-no-write empty",
      "The disks do not show a safe start order, because no transaction log",
    ],
    ["single-servers/log-all-zeros empty", "It is unknown which server has the newest data, because the data of S2"],
  ])("%s begins with: %s", async (input, advice) => {
    expect((await textOf(disks, `explain ${input}`)).slice(0, advice.length)).toBe(advice);
  });

  test("only complete disks show that no quorum has a write", async () => {
    expect(await textOf(disks, "explain leader-ahead")).toMatch(
      /No quorum has the writes .* may have been acknowledged all the/,
    );
    const log = readFileSync(join(disks, "leader-ahead/zk1/version-2/log.100000001"));
    const cut = folderWith(
      { "leader-ahead": "leader-ahead" },
      { "leader-ahead/zk1/version-2/log.100000001": log.subarray(0, 300) },
    );
    for (const text of [
      await textOf(disks, "explain leader-ahead --servers 4"),
      await textOf(cut, "explain leader-ahead"),
    ]) {
      expect(text).toContain("may have been acknowledged");
      expect(text).not.toContain("No quorum has");
    }
  });

  test.each(["leader-ahead", "ran-alone"])("no command says of %s that no client was told", async (input) => {
    const order = input === "leader-ahead" ? "1+3,2" : "2+3,1";
    for (const command of ["simulate", "explain", "explain --brief", "explain --full"]) {
      const text = await textOf(disks, `${command} ${input} --start ${order}`);
      expect(text).toMatch(/may (?:still )?have been/);
      expect(text).not.toMatch(/no client|not committed/i);
    }
    const quorums: { lacks: unknown[] }[] = await quorumsOf(disks, input);
    expect(quorums.filter(({ lacks }) => lacks.length > 0)).toMatchObject([{ mayBeAcknowledged: true }]);
  });

  test("a snapshot that no log vouches for leaves every order in doubt, in every format", async () => {
    expect(await quorumsOf(disks, "two-wiped")).toMatchObject(Array(3).fill({ lacks: [], mayLackMore: true }));
    expect(await textOf(disks, "explain two-wiped --brief")).toContain("The disks do not show a safe start order");
    const { out, err } = await runAt(disks, "-q explain two-wiped --start 2+3,1 --write 1 --fail 3 --full");
    expect(err).toContain("A run may lose more writes than it shows");
    expect(out.replace(/\s+/g, " ")).not.toMatch(/No committed transaction is lost|are kept/);
  });

  test.each(["one-wiped", "two-wiped", "--zxid 1:15,0,1:7"])(
    "a change of the members of %s does not deny a loss of earlier writes",
    async (input) => {
      const text = await textOf(disks, `simulate ${input} --start 2+3 --members 1,3 --start 1 --write 1`);
      expect(text).toMatch(/^S3 leads in the end\./);
    },
  );

  test("a run on disks whose logs show every write gets no warning", async () => {
    expect((await runAt(disks, "-q simulate one-wiped")).err).toBe("");
  });

  test("advice that rests on equal snapshots says so in every format", async () => {
    const folder = ensembleWith([makeZxid(2, 1), [2, 2, 3]], [0n, [1, 1, 7], [2, 1, 3]], [0n, [1, 1, 7], [2, 1, 3]]);
    for (const command of ["explain .", "explain . --brief"]) {
      expect(await textOf(folder, command)).toContain(
        "any order, if they are all the voters, and if they agree on the older writes in their snapshots:",
      );
    }
    const assumes = ["all-voters-given", "snapshots-agree"];
    expect(await quorumsOf(folder, ".")).toMatchObject(Array(3).fill({ mayLackMore: false, assumes }));
  });

  test("a write in a server's snapshot is not promised to be deleted", async () => {
    expect(await textOf(disks, "explain ran-alone")).toContain("are in a snapshot of S1, and can stay there");
    expect(await textOf(disks, "explain one-wiped")).not.toContain("can stay");
  });

  test("a server with a hole is no witness against a sound leader", async () => {
    expect(await quorumsOf(disks, "cut-snapshot")).toContainEqual(
      expect.objectContaining({ servers: [1, 2], hasHole: false }),
    );
  });

  test("the suggested command shows the loss", async () => {
    const [command = ""] = /simulate .*/.exec((await runAt(disks, "explain one-wiped")).out) ?? [];
    expect(await textOf(disks, command)).toMatch(
      /Clients may have been told.*S1 deletes the writes with zxids 1:8 to 1:15/,
    );
  });

  test("a log that leads into an epoch shows what another server's snapshot has", async () => {
    const folder = ensembleWith([makeZxid(2, 6)], [0n, [1, 1, 7], [2, 1, 3]], [0n, [1, 1, 10]]);
    const [quorum] = await quorumsOf(folder, ".");
    expect(quorum).toMatchObject({ leader: 1, lacks: [["0x100000008", "0x10000000a"]], deletedBy: [3] });
  });

  test("without such a log, it calls no order safe", async () => {
    const folder = ensembleWith([makeZxid(5, 6), [5, 7, 9]], [makeZxid(5, 6), [5, 7, 8]], [0n, [1, 1, 10]]);
    expect(await textOf(folder, "explain .")).toContain("a snapshot hides whether S1 has the writes of S3.");
  });

  test("a server that lacks the end of an epoch has a hole, which only the other disks show", async () => {
    const whole: Parameters<typeof ensembleWith>[0] = [0n, [1, 1, 9], [2, 1, 3]];
    const folder = ensembleWith(whole, whole, [0n, [1, 1, 5], [2, 1, 3]]);
    expect(await textOf(folder, "explain .")).toMatch(
      /^Stop S3, if running\. Start only S1 and S2\. Wait for a leader\. .*S3 must not be in/,
    );
  });

  test.each([[["zk1", "zk2", "zk3"]], [["zk2"]]])(
    "without the logs of %s, no start order is called safe",
    async (names) => {
      const folder = folderWith({ "leader-ahead": "leader-ahead" });
      for (const name of names) rmSync(join(folder, "leader-ahead", name, "version-2/log.100000001"));
      const text = await textOf(folder, "explain leader-ahead");
      expect(text).toMatch(/^The disks do not show a safe start order, because no transaction log was found for S/);
      expect(text).not.toContain("any order");
      expect(await quorumsOf(folder, "leader-ahead")).toContainEqual(
        expect.objectContaining({ servers: [1, 3], mayLackMore: true }),
      );
    },
  );

  test("advice from a part of the data says so", async () => {
    const folder = folderWith({ "one-wiped": "one-wiped" });
    rmSync(join(folder, "one-wiped/zk1/version-2/log.100000001"));
    expect(await textOf(folder, "explain one-wiped")).toContain(
      "for S1. The following advice covers only the zxids that were read. Stop S2, if running. Start only S1 and S3. Wait for a leader. Then start S2. S3 must be in the first quorum: only S3 has the writes 1:1 to 1:7.",
    );
  });

  test("servers that started over without data do not show that no client was told", async () => {
    const folder = ensembleWith([0n, [1, 1, 15]], [0n, [2, 1, 3]], [makeZxid(2), [2, 1, 3]]);
    for (const command of ["explain .", "explain . --brief", "simulate ."]) {
      const text = await textOf(folder, command);
      expect(text).toContain("may have been acknowledged");
      expect(text).not.toContain("no client");
    }
  });

  test("a good first quorum does not repair a hole, as real servers show", async () => {
    expect(await textOf(disks, "explain snapshot-hole")).toContain("Joining a leader may not repair S3.");
    expect((await runAt(disks, "-q simulate snapshot-hole --start 1+2,3")).err).toContain(
      "Joining a leader may not repair S3.",
    );
  });

  test("a server whose version-2 is a broken link is not simply called empty", async () => {
    const folder = folderWith({ "leader-ahead": "leader-ahead" });
    rmSync(join(folder, "leader-ahead/zk2/version-2"), { recursive: true });
    symlinkSync(join(folder, "not-copied"), join(folder, "leader-ahead/zk2/version-2"));
    expect(await textOf(folder, "explain leader-ahead")).toContain("Check that S2 really has no data");
  });

  test("--brief gives the start order in one line, and not the leader of a simulated run", async () => {
    const { out } = await runAt(disks, "explain one-wiped --brief");
    expect(out).toMatch(
      /^Stop S2, if running\. Start only S1 and S3\. .* starting all servers at once, can lose .* acknowledged\.\n$/,
    );
    expect(out).not.toContain("leads");
    expect(await textOf(disks, "explain observers --brief")).not.toContain("acknowledged");
    expect(await textOf(disks, "explain one-wiped --start 2+3,1 --brief")).toMatch(
      /^8 writes are lost that may .* S3 leads/,
    );
  });

  test("a run in which the start order matters says that it assumes equal loading times", async () => {
    const note = "assumes that all servers load their data equally fast";
    for (const line of ["simulate one-wiped", "explain one-wiped --full", "explain one-wiped --json"]) {
      expect((await runAt(disks, line)).err).toContain(note);
    }
    for (const line of ["simulate observers", "simulate one-wiped --start 1+2,3", "explain one-wiped --brief"]) {
      expect((await runAt(disks, line)).err).not.toContain(note);
    }
  });

  test("with weights, the first servers have no quorum without the one that has the data", async () => {
    const weights = "group.1=1:2:3\nweight.1=1\nweight.2=1\nweight.3=";
    const explainWith = (weight: number) =>
      textOf(
        folderWith(
          { "two-empty-epoch-1": "two-empty-epoch-1" },
          { "zoo.cfg": `${zooCfg(1, 2, 3)}${weights}${weight}` },
        ),
        "explain .",
      );
    expect(await explainWith(2)).toMatch(
      /^Stop S2, if running\. Start only S1 and S3\. Wait for a leader\. Then start S2\./,
    );
    expect(await explainWith(5)).toMatch(/^Do not start the servers yet\. S1 has every write .* saved folders of S1 /);
  });

  test.each(["", "--brief"])("stale servers with a higher epoch get the newest files (%s)", async (flag) => {
    expect(await textOf(disks, `explain higher-epoch ${flag}`)).toMatch(
      /^Do not start .* S2 has every write .* higher epoch of S1 and S3\..* saved folders of S2 .* that were read give 4, unless another file holds more than 3,.* in any order\./,
    );
  });

  test("no source is named if some data was not read", async () => {
    const folder = folderWith(
      { "ahead-in-old-epoch": "ahead-in-old-epoch" },
      { "ahead-in-old-epoch/zk1/version-2/currentEpoch": "x" },
    );
    for (const text of [
      await textOf(folder, "explain ahead-in-old-epoch"),
      await textOf(disks, "explain ahead-in-old-epoch --servers 4"),
    ]) {
      expect(text).toMatch(/^Do not start the servers yet\. It is unknown which server has the newest data/);
      expect(text).toMatch(/covers only the zxids that were read\..* 1\. Choose .* saved folders of the source /);
    }
  });

  test("the steps print no epoch if an epoch file is unreadable", async () => {
    const folder = folderWith(
      { "ahead-in-old-epoch": "ahead-in-old-epoch" },
      { "ahead-in-old-epoch/zk1/version-2/acceptedEpoch": "x" },
    );
    expect(await textOf(folder, "explain ahead-in-old-epoch")).toMatch(
      /currentEpoch in the new folder\. \d\. On every server/,
    );
  });

  test("the user chooses the source if an empty snapshot hides that two servers were wiped", async () => {
    const folder = ensembleWith([0n, [1, 1, 22]], [makeZxid(1)], [makeZxid(1)]);
    for (const sid of [1, 2, 3]) {
      writeFileSync(join(folder, `zk${sid}/zoo.cfg`), `dataDir=/srv/zk\n${zooCfg(1, 2, 3)}`);
      for (const name of sid === 1 ? [] : ["currentEpoch", "acceptedEpoch"])
        writeFileSync(join(folder, `zk${sid}/version-2`, name), "2");
    }
    expect(await textOf(folder, "explain .")).toMatch(
      /^Do not start .* 1\. Choose .* S1 ends at zxid 1:22 .* S3 ends at zxid 1:0 .* has dataDir=\/srv\/zk\..* give 3,/,
    );
  });

  test("a doubt about a snapshot leads to the steps of a rebuild", async () => {
    expect(await textOf(disks, "explain two-wiped")).toContain(
      'do not start the servers yet: "zk-elect rules rebuild"',
    );
    expect(await textOf(disks, "rules rebuild")).toMatch(/1\. Stop the clients.* 7\. Start the servers in any order/);
  });

  test("a rescue begins by asking for the logs that may have been left out", async () => {
    const folder = ensembleWith([0n, [1, 1, 15]], [0n], [0n]);
    for (const sid of [2, 3]) {
      for (const name of ["currentEpoch", "acceptedEpoch"])
        writeFileSync(join(folder, `zk${sid}/version-2`, name), "2");
    }
    expect(await textOf(folder, "explain .")).toContain(
      "1. No transaction log was found for S2 and S3. If a dataLogDir was left out, do not continue",
    );
  });

  test("sides that reused zxids are said to stay different, and the user chooses one", async () => {
    const text = await textOf(disks, "explain reused-zxids");
    expect(text).toMatch(/^Do not start .* keep different data after they join.* must choose a side: 1\. Choose/);
    expect(text).not.toContain("Start only");
  });

  test.each(["simulate", "explain"])(
    "%s does not say that a server with reused zxids got what it lacked",
    async (command) => {
      const { out, err } = await runAt(disks, `-q ${command} reused-zxids --start 2+3,1`);
      expect(out).not.toContain("lacked");
      expect(err).toContain("can keep different data after they join");
      expect(await textOf(disks, `${command} one-wiped --start 1+2,3`)).toContain("S2 lacked");
    },
  );

  test("a large ensemble gets one row per possible leader", async () => {
    const folder = ensembleWith(...[9, 9, 8, 8, 8, 8, 8].map((last): [bigint, [1, 1, number]] => [0n, [1, 1, last]]));
    expect(await textOf(folder, "explain .")).toMatch(
      /^Stop S5, S6 and S7, if running\. Start only S1 to S4\. Wait for a leader\. Then start S5, S6 and S7\. S1 or S2 must be in the first quorum: only they have the write 1:9/,
    );
    expect(await quorumsOf(folder, ".")).toMatchObject([{ leader: 2 }, { leader: 1 }, { leader: 7 }, { leader: 6 }]);
  });

  test("server logs come first, and a note has the command for the disks", async () => {
    const log = "2026-01-01 10:00:00,000 [myid:2] - INFO  [QuorumPeer[myid=2]:QuorumPeer@1] - LOOKING\n";
    const folder = folderWith({ "one-wiped": "one-wiped" }, { "one-wiped/zk2/zookeeper.log": log });
    const { out, err } = await runAt(folder, "explain one-wiped");
    expect(out).not.toContain("first quorum");
    const [, command = ""] = /instead: zk-elect (.*)/.exec(err) ?? [];
    expect(await textOf(folder, command)).toMatch(/^Stop S2, if running\. Start only S1 and S3.* 3 voters/);
  });
});

describe("layouts", () => {
  test("a rotated server log named log.1 is no data", async () => {
    const log = "2026-01-01 10:00:00,000 [myid:2] - INFO  [QuorumPeer[myid=2]:QuorumPeer@1] - LOOKING\n";
    const { out, err } = await runAt(folderWith({}, { "zk2/myid": "2", "zk2/log.1": log }), "explain zk2");
    expect(out + err).not.toContain("director");
  });

  test("reads the current folder, also if it is version-2", async () => {
    for (const folder of ["one-wiped/zk3", "one-wiped/zk3/version-2"]) {
      expect(await votesOf(join(disks, folder), ".")).toBe("S3 0x100000007 epoch 1");
    }
  });

  test.each([
    ["a parent folder", { "copy/a": "one-wiped" }, "copy/"],
    [
      "version-2 folders",
      { "one-wiped": "one-wiped" },
      "one-wiped/zk1/version-2 one-wiped/zk2 one-wiped/zk3/version-2/",
    ],
    [
      "backups inside a dataDir",
      {
        "one-wiped": "one-wiped",
        "one-wiped/zk2/version-2.bak": "two-empty-epoch-4/zk1/version-2",
        "one-wiped/zk1/old/version-2": "two-empty-epoch-4/zk1/version-2",
      },
      "one-wiped",
    ],
    [
      "copies without myid",
      { zk1: "one-wiped/zk1/version-2", zk2: "one-wiped/zk2", "zk3/version-2": "one-wiped/zk3/version-2" },
      ".",
    ],
  ])("reads %s", async (_, copies, input) => {
    expect(await votesOf(folderWith(copies), input)).toBe(votesOfOneWiped);
  });

  test.each(["one-wiped/zk#/datalog", "one-wiped/log-#", "txn/zk#"])(
    "finds each server's dataLogDir at %s",
    async (pattern) => {
      const folder = folderWith({ "one-wiped": "one-wiped" });
      for (const sid of ["1", "3"]) {
        const target = join(folder, pattern.replace("#", sid), "version-2");
        mkdirSync(target, { recursive: true });
        renameSync(join(folder, `one-wiped/zk${sid}/version-2/log.100000001`), join(target, "log.100000001"));
      }
      expect(await votesOf(folder, ".")).toBe(votesOfOneWiped);
    },
  );

  test("follows a version-2 that is a link", async () => {
    const folder = folderWith({ "one-wiped": "one-wiped" });
    renameSync(join(folder, "one-wiped/zk1/version-2"), join(folder, "elsewhere"));
    symlinkSync(join(folder, "elsewhere"), join(folder, "one-wiped/zk1/version-2"));
    expect(await votesOf(folder, "one-wiped")).toBe(votesOfOneWiped);
    expect(await textOf(folder, "diagnose one-wiped")).toContain("the newest is on S1, up to zxid 0x10000000f.");
  });

  test("warns if a dataLogDir may have been left out", async () => {
    expect((await runAt(disks, "-q simulate single-servers/datalogdir/data empty")).err).toContain(
      "but no transaction log",
    );
  });

  test("reads an archive, and refuses one that is cut off", async () => {
    const folder = folderWith({ "one-wiped": "one-wiped", gz: "single-servers/kill9-gz" });
    execFileSync("tar", ["czf", "all.tgz", "one-wiped", "gz"], { cwd: folder });
    execFileSync("tar", ["cf", "a.tar", "one-wiped/zk1", "one-wiped/zk2", "one-wiped/zk3"], { cwd: folder });
    expect(await votesOf(folder, "a.tar")).toBe(votesOfOneWiped);
    expect(await votesOf(folder, "all.tgz/gz")).toContain("0x10000019e");
    writeFileSync(join(folder, "cut.tar"), readFileSync(join(folder, "a.tar")).subarray(0, 20_000));
    expect(await runAt(folder, "explain cut.tar")).toMatchObject({ code: 2, out: "" });
    expect((await runAt(folder, "diagnose cut.tar")).err).toContain("this data directory was not checked");
  });

  test("refuses a file whose zeros an archive leaves out, because its checksums would seem wrong", async () => {
    const log = readFileSync(join(disks, "one-wiped/zk1/version-2/log.100000001"));
    const archive = tarOf([
      { name: "zk1/myid", text: "1" },
      { name: "zk1/version-2/snapshot.0", text: readFileSync(join(disks, "one-wiped/zk1/version-2/snapshot.0")) },
      { name: "zk1/version-2/log.100000001", text: log, type: "S" },
    ]);
    expect((await runAt(folderWith({}, { "a.tar": archive }), "explain a.tar")).err).toContain(
      "unpack the archive: tar xf a.tar",
    );
  });

  slowTest("reads a compressed archive of logs with their real padding", { timeout: 120_000 }, async () => {
    const folder = folderWith({ "snapshot-hole": "snapshot-hole" });
    execFileSync("sh", ["-c", "truncate -s 64M snapshot-hole/*/version-2/log.* && tar czf i.tgz snapshot-hole"], {
      cwd: folder,
    });
    expect(await textOf(folder, "explain i.tgz")).toMatch(
      /^Stop S3, if running\. Start only S1 and S2\. Wait for a leader\. .*S3 must not be in/,
    );
  });

  test("one-wiped zoo.cfg gives the members, and a member without a directory is down", async () => {
    const folder = folderWith({ "one-wiped": "one-wiped" }, { "one-wiped/zk1/conf/zoo.cfg": zooCfg(1, 2, 3, 4, 5) });
    const trace = await traceOf(folder, "one-wiped");
    expect(trace.at(-1).servers.slice(3)).toMatchObject([{ state: "DOWN" }, { state: "DOWN" }]);
    expect(await textOf(folder, "explain one-wiped")).toContain(
      "The members are those of one-wiped/zk1/conf/zoo.cfg, so 3 votes",
    );
  });

  test("a server's own zoo.cfg shows that no dataLogDir was left out", async () => {
    const isInDoubt = async (folder: string) => (await quorumsOf(folder, "."))[0].mayLackMore;
    expect(await isInDoubt(join(disks, "wiped-and-started"))).toBe(false);
    const folder = folderWith({ ".": "wiped-and-started" });
    appendFileSync(join(folder, "zk2/zoo.cfg"), "dataLogDir=data/\n");
    expect(await isInDoubt(folder)).toBe(false);
    appendFileSync(join(folder, "zk2/zoo.cfg"), "dataLogDir=datalog\n");
    expect(await isInDoubt(folder)).toBe(true);
    rmSync(join(folder, "zk2/zoo.cfg"));
    expect(await isInDoubt(folder)).toBe(true);
  });

  test("a server with a new dataLogDir cannot start while its logs are in dataDir", async () => {
    const folder = folderWith({ ".": "observers" });
    appendFileSync(join(folder, "zk1/zoo.cfg"), "dataLogDir=datalog\n");
    expect(await textOf(folder, "explain .")).toMatch(/S1 cannot start: \S+ [^.]+, unless you merged its folders/);
    expect(await textOf(folder, "diagnose .")).toContain("S1 cannot load its data, unless you merged its folders");
    const { findings } = JSON.parse((await runAt(folder, "diagnose . --json")).out);
    expect(findings).toContainEqual(
      expect.objectContaining({
        kind: "database",
        problem: "mixed-up",
        sids: [1],
        basis: "inferred",
        assumesLayout: true,
      }),
    );
  });

  test("one-wiped zoo.cfg can let a server start without a snapshot", async () => {
    const folder = folderWith(
      { "one-wiped": "one-wiped" },
      { "zoo.cfg": `snapshot.trust.empty=true\n${zooCfg(1, 2, 3)}` },
    );
    rmSync(join(folder, "one-wiped/zk1/version-2/snapshot.0"));
    expect((await runAt(folder, "simulate one-wiped")).err).toContain("S1 cannot start");
    expect(await votesOf(folder, "one-wiped zoo.cfg")).toBe(votesOfOneWiped);
  });
});

test("the header of the trace is a scenario that gives the same run", async () => {
  const { out } = await runAt(disks, "simulate five-diverged --start 1+3+4,2+5 --json");
  const stdin = JSON.stringify(JSON.parse(out.slice(0, out.indexOf("\n"))).cluster);
  expect((await run(["simulate", "-", "--json"], { stdin })).out).toBe(out);
  expect((await run(["table"], { stdin: out })).out).toBe(
    (await runAt(disks, "simulate five-diverged --start 1+3+4,2+5")).out,
  );
});

test("a log with records after a zeroed sector may have the newest writes", async () => {
  const folder = ensembleWith([0n, [1, 1, 30]], [0n, [1, 1, 40]], [0n, [1, 1, 30]]);
  const log = join(folder, "zk2/version-2/log.100000001");
  writeFileSync(log, readFileSync(log).fill(0, 512, 1024));
  expect(await textOf(folder, "explain .")).toMatch(/^It is unknown which server has the newest data, .* log of S2\./);
  expect(await quorumsOf(folder, ".")).toMatchObject(new Array(3).fill({ mayLackMore: true }));
  expect(JSON.parse((await runAt(folder, "diagnose . --json")).out).findings).toMatchObject([
    { kind: "data-caveat", severity: "warning", sids: [2] },
    { kind: "newest-data", incomplete: [expect.stringMatching(/zk2$/)] },
  ]);
});

describe("an empty dataLogDir", () => {
  const folder = ensembleWith([0n, [1, 1, 9]], [0n, [1, 1, 9]], [makeZxid(1, 9)]);
  for (const name of ["datalog-zk3", "datalog-zk4"]) mkdirSync(join(folder, name, "version-2"), { recursive: true });

  test.each(["datalog-zk3", "datalog-zk3/version-2"])("is accepted as %s, and is not asked for again", async (path) => {
    expect(await textOf(folder, "explain zk1 zk2 zk3")).toContain("S3 has a snapshot, but no transaction log");
    const { code, out } = await runAt(folder, `explain zk1 zk2 zk3 ${path}`);
    expect(code).toBe(0);
    expect(out).not.toContain("dataLogDir");
  });

  test("is refused if it fits no server", async () => {
    const { code, err } = await runAt(folder, "explain zk1 zk2 zk3 datalog-zk4");
    expect([code, err]).toEqual([2, expect.stringContaining("datalog-zk4: this path has no ZooKeeper data")]);
  });
});

test.each([
  ["one-wiped leader-ahead", "leader-ahead/zk1: this is the data of S1, and so is one-wiped/zk1"],
  ["one-wiped/zk1 one-wiped/zk4", "one-wiped/zk4: no such file"],
  ["one-wiped truth.tsv", "truth.tsv: this path has no ZooKeeper data"],
  ["one-wiped empty --servers 3", "empty/zk8: this is the data of S8, but the members are"],
  ["one-wiped --servers 5 --start 1+2+4", "S4 cannot be started, because its data is unknown"],
  [
    "single-servers/log-all-zeros",
    "S2 cannot start with this data; to see why: zk-elect diagnose single-servers/log-all-zeros",
  ],
  ["single-servers/log-all-zeros empty --start 2+8", "S2 cannot start with this data"],
  ["single-servers/datalogdir/datalog one-wiped", "datalog/version-2: this folder has only transaction logs"],
])("simulate %s is refused: %s", async (input, message) => {
  expect(await runAt(disks, `simulate ${input}`)).toMatchObject({ code: 2, err: expect.stringContaining(message) });
});

test.each([
  ['history: [["1:1", "2:3"]]', "expected one range per epoch"],
  ['history: [["1:5", "1:3"]]', "ascending order"],
  ['history: [["1:1", "1:5"], ["1:5", "1:9"]]', "ascending order"],
  ['history: [["1:1"]]', "expected a first and a last zxid"],
  ['history: [["1:1", "1:5"]], log: ["1:5"]', "expected either log or history"],
])("a scenario with %s is refused", async (fields, message) => {
  expect((await run(["simulate", "-"], { stdin: `servers: [{ sid: 1, ${fields} }]` })).err).toContain(message);
});
