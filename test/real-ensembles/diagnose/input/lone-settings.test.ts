import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { serverLines } from "../support/compose-builder.ts";

const diagnose = (stdin: string) => run(["diagnose", "-"], { stdin });
const settings = "tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181\n";

test.each([
  ["no server lines", settings, true],
  ["no server lines, below a prompt", `$ cat /conf/zoo.cfg\n${settings}`, true],
  ["dynamicConfigFile", `${settings}dynamicConfigFile=/conf/zoo.cfg.dynamic\n`, false],
  ["server lines", `${settings}${serverLines().replaceAll(" ", "\n")}\n`, false],
])("a lone zoo.cfg with %s is healthy, and is called standalone only without a list", async (_, text, isStandalone) => {
  const { code, out } = await diagnose(text);
  expect([code, /runs\sstandalone/.test(out)]).toEqual([0, isStandalone]);
});

const addresses = ["zk1", "zk2", "zk3"].map((host) => `${host}:2888:3888`);

test.each(["", "Image: bitnami/zookeeper:3.8.0\n", "ZOO_SERVER_ID=2\n"])(
  "a pasted list of Bitnami's image after %j must not have client ports",
  async (before) => {
    const { code, out } = await diagnose(`${before}ZOO_SERVERS=${addresses.map((one) => `${one};2181`)}\n`);
    expect([code, out.match(/Error \[.*\]/g)]).toEqual([1, ["Error [bad-variable]"]]);
    expect((await diagnose(`${before}ZOO_SERVERS=${addresses}\n`.repeat(before.startsWith("ZOO") ? 1 : 3))).code).toBe(
      0,
    );
  },
);
