import { describe, expect, test } from "vitest";
import { makeZxid } from "../../../../src/core/zxid.ts";
import type { ClassifiedFiles } from "../../../../src/real-ensembles/diagnose/input/classify-files.ts";
import {
  addDirectories,
  findGivenDirectories,
  leaveOutCopies,
} from "../../../../src/real-ensembles/diagnose/input/diagnose-disks.ts";
import { createFileAccess } from "../../../../src/real-ensembles/files/disk-access.ts";
import { createContext, type Files, formatError } from "../../../support/machine.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { dataDir, firstSnapshot, zooCfg } from "../../inputs.ts";
import { buildLog, buildSnapshot } from "../support/modelled-disks.ts";

test.each([
  ["a/version-2/snapshot.0", 1],
  ["a/snapshot.0 a/currentEpoch", 1],
  ["a/snapshot.0 b/currentEpoch", 0],
  ["a/myid a/version-2/currentEpoch", 0],
])("the files %s show the start of %i servers", (files, count) => {
  expect(findGivenDirectories(files.split(" "))).toHaveLength(count);
});

test("each directory takes its own myid and binary files, and leaves the text files", () => {
  const taken = ["b/version-2/snapshot.0", "b/version-2/currentEpoch.tmp"];
  const left = ["b/zoo.cfg", "a/myid", "b/myid", "b/version-2/currentEpoch", "b/version-2/zk.log"];
  expect(findGivenDirectories([...left, ...taken, "a/version-2/log.1"])).toMatchObject([
    { myidFile: "a/myid", files: ["a/version-2/log.1"] },
    { myidFile: "b/myid", files: taken },
  ]);
});

test("the data and myid of each backup are skipped with a note, but not its logs", () => {
  const kept = [...Object.keys(dataDir(1)), "zk1.bak/version-2/zk.log"];
  const copies = ["zk1.bak", "zk1.old"].flatMap((folder) => Object.keys(dataDir(1, undefined, folder)));
  const { notes, notify } = createContext();
  expect(leaveOutCopies([...copies, "zk1.bak/version-2/updatingEpoch", ...kept], notify)).toEqual(kept);
  expect(notes).toMatchObject([{ file: "zk1.bak/version-2" }, { file: "zk1.old/version-2" }]);
});

async function read(files: Files, { forbidden = [] as string[], mayLackFiles = false } = {}) {
  const { io, listener } = createContext(files, { forbidden });
  const classified: ClassifiedFiles = {
    sources: [],
    inputFiles: ["zoo.cfg", "paste.txt"].map((file) => ({ file, inputs: [{ kind: "config", text: zooCfg }] })),
    pages: [],
    pods: new Set(),
    logsWithEmbeddedInputs: new Set(),
    faults: [],
    dataFileErrors: [],
    unusable: [],
  };
  await addDirectories(
    classified,
    findGivenDirectories(Object.keys(files)),
    createFileAccess(io, listener),
    mayLackFiles,
    undefined,
  );
  const inputs = classified.inputFiles.flatMap((file) => file.inputs);
  const directories = new Set(inputs.flatMap((input) => (input.kind === "data-file" ? input.dataFile.directory : [])));
  return { ...classified, directories: [...directories] };
}

test("an unreadable file is an error, and does not hide the other server", async () => {
  const { directories, faults } = await read(
    { ...dataDir(1), ...dataDir(2) },
    { forbidden: ["zk1/version-2/snapshot.0"] },
  );
  expect(faults.map(formatError)).toEqual(["zk1/version-2/snapshot.0: permission denied"]);
  expect(directories).toMatchObject([{ path: "zk2", folders: ["zk2/version-2"], configFiles: ["zoo.cfg"] }]);
});

test("no directory is judged if files may be missing", async () => {
  const { directories, unusable } = await read(dataDir(1), { mayLackFiles: true });
  expect(directories).toEqual([]);
  expect(unusable.map(formatError).join()).toContain("zk1: this data directory was not checked");
});

describe("the early writes of S2", () => {
  const writes = (...counters: number[]) =>
    counters.map((counter) => ({ zxid: makeZxid(1, counter), timeMs: counter, session: 1, znode: counter }));
  const damaged = { "log.100000001": buildLog(writes(1, 2)) };
  const sound = { ...damaged, ...firstSnapshot };
  const withHole = { ...firstSnapshot, "log.100000002": buildLog(writes(2)) };
  const purged = { "snapshot.100000003": buildSnapshot(writes(1, 2, 3)), "log.100000003": buildLog(writes(3, 4)) };

  sampleEach<[string, Files, Files, number, number[]]>([
    ["are not read if S1 is sound", sound, { ...sound, ...purged }, 3, []],
    ["are read from its old log if S1 cannot start", damaged, { ...sound, ...purged }, 1, []],
    ["are found in its snapshot once that log is purged", damaged, purged, 3, [2]],
    ["are also found there if S1 starts with a hole", withHole, purged, 3, [2]],
    [
      "are not found in a snapshot whose znodes are newer",
      damaged,
      { ...purged, "snapshot.100000003": buildSnapshot(writes(3)) },
      3,
      [],
    ],
    ["do not count if S2 has a hole itself", damaged, { ...purged, "log.100000006": buildLog(writes(6)) }, 3, []],
  ])("%s", async (_, first, second, firstLogged, inSnapshot) => {
    const { directories } = await read({ ...dataDir(1, first), ...dataDir(2, second) });
    const written = directories[1]?.written;
    expect(written?.runs[0]?.first).toBe(makeZxid(1, firstLogged));
    expect(written?.inSnapshot.map(({ last }) => last)).toEqual(inSnapshot.map((counter) => makeZxid(1, counter)));
  });
});
