import { expect, test } from "vitest";
import { type LogEntry, logOf } from "../support/log-builder.ts";
import { diagnoseTexts } from "../support/rule-tester.ts";

test("mistakes in several configurations are listed file by file", async () => {
  const servers = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888\n`).join("");
  const common = `tickTime=2000\ndataDir=/data\nclientPort=2181\nsyncLimit=5\n${servers}`;
  const [noLimit, repeatedId] = [common, `${common}initLimit=10\nserver.3=zk3:2888:3888\n`.replace("zk3", "zk4")];
  const kindsIn = async (first: string, second: string) =>
    (await diagnoseTexts({ "a/zoo.cfg": first, "b/zoo.cfg": second })).findings.map(({ kind }) => kind);
  expect(await kindsIn(noLimit, repeatedId)).toEqual(["setting-missing", "id-twice"]);
  expect(await kindsIn(repeatedId, noLimit)).toEqual(["id-twice", "setting-missing"]);
});

test("an inferred error comes after an observed cause for the same server, but not after one for another server", async () => {
  const starts = [0, 30, 60, 90].flatMap((seconds): LogEntry[] => [
    [seconds, "Starting quorum peer, myid=1"],
    [seconds + 1, "LOOKING"],
    [seconds + 2, "FOLLOWING"],
  ]);
  const pause: LogEntry = [100, "Detected pause in JVM or host machine (eg GC): pause of approximately 9000 ms"];
  const orderOf = async (files: Record<string, string>) =>
    (await diagnoseTexts(files)).findings.map(({ kind, basis }) => `${basis} ${kind}`);
  expect(await orderOf({ "1.log": logOf(1, ...starts, pause) })).toEqual([
    "observed paused",
    "inferred stopped-outside",
  ]);
  expect(await orderOf({ "1.log": logOf(1, ...starts), "2.log": logOf(2, pause) })).toEqual([
    "inferred stopped-outside",
    "observed paused",
  ]);
});
