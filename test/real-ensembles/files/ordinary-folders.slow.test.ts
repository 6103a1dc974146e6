/** Tests folders that have more in them than the logs and data of the servers. */
import { cpSync, mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { findDataDirectories } from "../../../src/real-ensembles/data-directories/find-directories.ts";
import { runIn } from "../../cli/fake-io.ts";

const fixtures = join(import.meta.dirname, "../../../fixtures");
const folder = mkdtempSync(join(tmpdir(), "zk-elect-folders-"));
afterAll(() => rmSync(folder, { recursive: true }));
const copy = (from: string, to: string) => cpSync(join(fixtures, from), join(folder, to), { recursive: true });

describe("a subfolder that cannot be listed", () => {
  copy("disks/one-wiped", "disks");
  for (const sid of [1, 2, 3, 4, 5]) copy(`logs/leader-crash/zookeeper-${sid}.log`, `logs/zk${sid}/zookeeper.log`);
  const unlistable = ["disks/zk1/lost+found", "logs/lost+found"];
  for (const name of unlistable) mkdirSync(join(folder, name));
  const noteOn = (name: string) =>
    `zk-elect: ${name}: note: this folder was skipped, because it cannot be listed (EACCES)\n`;

  test.each([
    ["explain", "disks"],
    ["simulate", "disks"],
    ["diagnose", "disks"],
    ["explain", "logs"],
    ["trace", "logs"],
    ["diagnose", "logs"],
    ["diagnose", "logs/*/zookeeper.log"],
    ["trace", "logs/**/*.log"],
  ])("changes nothing but one note in %s %s", async (command, path) => {
    const { code, out, err } = await runIn(folder, [command, path]);
    const note = noteOn(path === "disks" ? "disks/zk1/lost+found" : "logs/lost+found");
    expect(await runIn(folder, [command, path], "", unlistable)).toEqual({ code, out, err: note + err });
  });

  test("is an error if the user named it", async () => {
    expect(await runIn(folder, ["diagnose", "logs/lost+found"], "", unlistable)).toMatchObject({
      code: 2,
      err: "zk-elect: logs/lost+found: permission denied\n",
    });
  });

  test.each(["disks/zk1", "disks/zk1/version-2"])("stops explain if it is %s, and may hold data", async (name) => {
    const { code, out, err } = await runIn(folder, ["explain", "disks"], "", [name]);
    expect([code, out]).toEqual([2, ""]);
    expect(err).toContain(`${name}: this folder may hold a server's data`);
  });

  test("is not called empty, and limits the statement about the newest data", async () => {
    const { out } = await runIn(folder, ["diagnose", "disks"], "", ["disks/zk1/version-2"]);
    const text = out.replace(/\s+/g, " ");
    expect(text).toContain("Of the data that was read, the newest is on S3");
    expect(text).toContain("No data was read from disks/zk1 and disks/zk2.");
  });

  test("does not stop diagnose if it is a version-2 folder", async () => {
    const { code, err } = await runIn(folder, ["diagnose", "disks", "logs"], "", ["disks/zk1/version-2"]);
    expect(code).not.toBe(2);
    expect(err).toContain(noteOn("disks/zk1/version-2"));
  });
});

describe("a copy of a server's data", () => {
  const dataIn = (home: string) => ["currentEpoch", "snapshot.0"].map((name) => `${home}/version-2/${name}`);
  const server = (home: string) => [`${home}/myid`, ...dataIn(home)];
  const logsIn = (home: string) => [`${home}/version-2/log.1`];

  test.each([
    ["zk1/backup", dataIn],
    ["zk1/before-upgrade", dataIn],
    ["zk1/data/saved", dataIn],
    ["zk1/data.bak", server],
    ["zk1/backup/data", server],
    ["zk1/datalog.old", logsIn],
  ])("is recognized in %s", (home, filesIn) => {
    const real = [...server("zk1/data"), ...logsIn("zk1/datalog"), ...server("zk2/data")];
    expect(findDataDirectories([...filesIn(home), ...real])).toEqual({
      ...findDataDirectories(real),
      copies: [`${home}/version-2`],
    });
  });

  test("is recognized by the name of the original, if no path has a server's number", () => {
    expect(findDataDirectories([...server("data"), ...server("data.bak")]).copies).toEqual(["data.bak/version-2"]);
  });

  test("does not give its transaction logs to the server", () => {
    const { directories } = findDataDirectories([
      ...dataIn("zk1/tmp/data"),
      ...logsIn("zk1/tmp/datalog"),
      ...server("zk1/data"),
    ]);
    expect(directories).toEqual([{ path: "zk1/data", dataFolder: "zk1/data/version-2" }]);
  });

  test.each([
    ["another server without a myid file", [...server("all/zk1"), ...dataIn("all/zk2")]],
    ["another server without a number", [...server("all/red"), ...dataIn("all/blue")]],
    ["the only data of a server", [...server("zk1-backup"), ...server("zk2")]],
    ["a server that is named backup", [...server("all/main"), ...server("all/backup")]],
    ["a backup of all servers", [...server("backup/a"), ...server("backup/b")]],
    ["the same server of another ensemble", [...server("prod/zk1"), ...dataIn("test/zk1")]],
  ])("is not seen in %s", (_, files) => {
    expect(findDataDirectories(files)).toMatchObject({ directories: { length: 2 }, copies: [] });
  });

  test.each(["diagnose", "explain"])("adds only a note to %s, even if it is damaged", async (command) => {
    for (const sid of [1, 3]) copy(`disks/one-wiped/zk${sid}`, `${command}/zk${sid}/data`);
    const { code, out, err } = await runIn(folder, [command, command]);
    copy("disks/one-wiped/zk1", `${command}/zk1/backup`);
    for (const name of ["currentEpoch", "log.200000001"])
      writeFileSync(join(folder, command, "zk1/backup/version-2", name), "");
    const note = `zk-elect: ${command}/zk1/backup/version-2: note: this folder was skipped, because it looks like a backup of a server's data. To read it, pass it without the original\n`;
    expect(await runIn(folder, [command, command])).toEqual({ code, out, err: note + err });
  });
});

test.each(["snapshot.N.log", "snapshot.N", "log.N"])("text logs named %s are logs", async (name) => {
  for (const sid of [1, 2, 3, 4, 5])
    copy(`logs/leader-crash/zookeeper-${sid}.log`, `${name}/${name.replace("N", String(sid))}`);
  const { code, out } = await runIn(folder, ["explain", name, "--brief"]);
  expect([code, out]).toEqual([0, (await runIn(folder, ["explain", "logs", "--brief"])).out]);
});

describe("a link in a folder", () => {
  const link = (target: string, name: string) => symlinkSync(join(folder, target), join(folder, name));
  const diagnose = (path: string) => runIn(folder, ["diagnose", path]);
  const copyLogs = (to: string) => {
    for (const sid of [1, 2, 3]) copy(`incidents/13-wipe-with-loss/zk${sid}`, `${to}/zk${sid}`);
  };

  test.each(["mounted", "mounted/*/*.gz", "mounted/**"])("leads to a server's logs in %s", async (path) => {
    copyLogs("mounted");
    const whole = await diagnose(path);
    renameSync(join(folder, "mounted/zk1"), join(folder, "volume"));
    link("volume", "mounted/zk1");
    expect(await diagnose(path)).toEqual(whole);
    for (const name of ["mounted", "volume"]) rmSync(join(folder, name), { recursive: true });
  });

  test.each([
    ["upwards", "leads to a folder that contains it"],
    ["broken", "its target is missing"],
    ["circle", "its target is missing"],
  ] as const)("adds only a note if it is %s", async (name, reason) => {
    copyLogs(name);
    const { code, out } = await diagnose(name);
    link({ upwards: ".", broken: "nowhere", circle: "circle/link" }[name], `${name}/link`);
    expect(await diagnose(name)).toEqual({
      code,
      out,
      err: expect.stringMatching(`^zk-elect: ${name}/link: note: .*${reason}.*\n$`),
    });
  });

  test.each([
    ["explain", "disks/one-wiped", "aliased-disks", ""],
    ["diagnose", "incidents/13-wipe-with-loss", "aliased-logs", ""],
    ["diagnose", "incidents/13-wipe-with-loss", "aliased-glob", "/*/*.gz"],
  ])("changes nothing in %s %s if its target is also searched (%s)", async (command, fixture, name, pattern) => {
    copy(fixture, name);
    const plain = await runIn(folder, [command, name + pattern, "--json"]);
    link(`${name}/zk1`, `${name}/current`);
    expect(await runIn(folder, [command, name + pattern, "--json"])).toEqual(plain);
  });

  test("is followed once if folders link to each other", async () => {
    copyLogs("mutual");
    const { code, out } = await diagnose("mutual");
    for (const from of [1, 2, 3])
      for (const to of [1, 2, 3]) if (from < to) link(`mutual/zk${from}`, `mutual/zk${to}/zz${from}`);
    link("mutual/zk3", "mutual/zk2/zz3");
    expect(await diagnose("mutual")).toMatchObject({ code, out: expect.stringContaining(out.split("\n")[0] ?? "") });
  });
});

test("diagnose names the files that it skips, in one note", async () => {
  copy("logs/leader-crash/zookeeper-1.log", "cluttered/zookeeper-1.log");
  for (const name of ["a.json", "b.txt", "c", "d.yaml", "e.png", "f.md"])
    writeFileSync(join(folder, "cluttered", name), "x");
  expect((await runIn(folder, ["diagnose", "cluttered"])).err).toBe(
    "zk-elect: cluttered/a.json: note: this file and 5 more (cluttered/b.txt, cluttered/c, cluttered/d.yaml, cluttered/e.png, …) were skipped, because they do not look like input for this command. To read one, name it\n",
  );
});

test("diagnose prints no note about ZooKeeper's logging configuration", async () => {
  copy("logs/leader-crash/zookeeper-1.log", "installed/zookeeper-1.log");
  writeFileSync(join(folder, "installed", "log4j.properties"), "log4j.rootLogger=INFO, CONSOLE\n");
  writeFileSync(join(folder, "installed", "logback.xml"), "<configuration></configuration>\n");
  expect((await runIn(folder, ["diagnose", "installed"])).err).toBe("");
});

test("diagnose prints no note about the recording that the README uses", async () => {
  expect(await runIn("fixtures", ["diagnose", "logs/unresolved-host"])).toMatchObject({ code: 1, err: "" });
});

describe("a folder that Kafka also logs to", () => {
  copy("logs/leader-crash/zookeeper-1.log", "kafka/server.log");
  const others = {
    "controller.log": "",
    "kafkaServer-gc.log": "[2026-11-22T09:53:28.500+0000][gc] Using G1\n",
    "log-cleaner.log": "[2026-11-22 09:54:00,000] INFO Starting the log cleaner (kafka.log.LogCleaner)\n",
  };
  for (const [name, text] of Object.entries(others)) writeFileSync(join(folder, "kafka", name), text);
  const note = "kafka/controller.log: \\w+: this file and 2 more \\(kafka/kafkaServer-gc.log, kafka/log-cleaner.log\\)";

  test.each(["diagnose", "trace", "explain"])("gets one note for all other logs from %s", async (command) => {
    const { err } = await runIn(folder, [command, "kafka"]);
    expect(err.split("\n").filter((line) => line.includes("kafka/"))).toEqual([expect.stringMatching(note)]);
  });

  test("still gets the reason for a file that the user names", async () => {
    const { err } = await runIn(folder, ["diagnose", "kafka/server.log", "kafka/controller.log"]);
    expect(err).toBe("zk-elect: kafka/controller.log: this input is empty\n");
  });
});

test("diagnose says that a server's own log in a folder is empty", async () => {
  copy("logs/leader-crash/zookeeper-1.log", "half/zookeeper-1.log");
  writeFileSync(join(folder, "half/zookeeper-2.log"), "");
  expect((await runIn(folder, ["diagnose", "half"])).err).toBe("zk-elect: half/zookeeper-2.log: this input is empty\n");
});

test("diagnose says why a Compose file is not valid YAML", async () => {
  const service = "  zk1:\n    image: zookeeper:3.9\n    hostname: zk1\n    hostname: zk1\n";
  writeFileSync(join(folder, "compose.yml"), `services:\n${service}`);
  expect(await runIn(folder, ["diagnose", "compose.yml"])).toMatchObject({
    code: 2,
    err: 'zk-elect: compose.yml:5:5: field "hostname" is given twice\n',
  });
});
