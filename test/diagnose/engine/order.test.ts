import { expect, test } from "vitest";
import { diagnosed } from "../support/rule-tester.ts";

test("mistakes in several configurations are listed file by file", async () => {
  const servers = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888\n`).join("");
  const common = `tickTime=2000\ndataDir=/data\nclientPort=2181\nsyncLimit=5\n${servers}`;
  const [noLimit, repeatedId] = [common, `${common}initLimit=10\nserver.3=zk3:2888:3888\n`.replace("zk3", "zk4")];
  const kindsIn = async (first: string, second: string) =>
    (await diagnosed({ "a/zoo.cfg": first, "b/zoo.cfg": second })).findings.map(({ kind }) => kind);
  expect(await kindsIn(noLimit, repeatedId)).toEqual(["setting-missing", "id-twice"]);
  expect(await kindsIn(repeatedId, noLimit)).toEqual(["id-twice", "setting-missing"]);
});
