import { describe, expect, test } from "vitest";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { argumentsOf, run } from "../fake-io.ts";

const call = (line: string, files: Record<string, string> = {}) => run(line.split(" "), { files });
const linesOf = (text: string) => text.split("\n").filter((line) => line !== "");

describe("step flags alone", () => {
  sampleEach([
    "simulate --fail 3",
    "simulate --partition leader --seed 4 --json",
    "simulate --fail 3 --start 3 --then --fail 2",
    "explain --fail 3",
    "compare --fail 3 --runs 1",
  ])("%s acts on the default example, with one note", async (line) => {
    const { code, out, err } = await call(line);
    expect([code, out]).toEqual([0, (await call(line.replace(" ", " five-server-restart "))).out]);
    expect(linesOf(err).filter((note) => note.includes("replace"))).toEqual([
      expect.stringContaining("built-in example five-server-restart"),
    ]);
  });

  test("get only that note if standard input is empty", async () => {
    const { code, err } = await run(["simulate", "--fail", "3"], { stdin: "" });
    expect([code, linesOf(err)]).toEqual([0, [expect.stringContaining("your steps replace")]]);
  });

  test("get that note also before --then", async () => {
    expect((await call("simulate --fail 1 --then --fail 2")).err).toContain("built-in example");
  });

  sampleEach([
    ["en", "keeps its steps if --then comes before all of yours"],
    ["zh-CN", "--then 写在所有步骤之前"],
  ])("are told in %s where --then keeps the example's steps", async (language, words) => {
    expect((await call(`simulate --fail 1 --then --start 3 --lang ${language}`)).err).toContain(words);
    expect(await call("simulate --then --start 3")).toMatchObject({ code: 0 });
  });

  test("keep the notes on other subjects", async () => {
    expect((await call("simulate --stop 3 --protocol raft")).err).toContain("stop is simulated as a crash");
  });

  slowTest("act on three servers in check, which does not speak of the example", async () => {
    expect(await call("check --fail 3")).toEqual(await call("check --servers 3 --fail 3"));
  });

  slowTest("still define the servers if they name them all", async () => {
    expect(await call("simulate --start 1,2,3")).toEqual(await call("simulate --servers 3 --start 1,2,3"));
  });

  test("do not lend the example's servers to other flags", async () => {
    expect(await call("simulate --leader 3 --fail 3")).toMatchObject({
      code: 2,
      err: expect.stringContaining("no servers given"),
    });
  });

  sampleEach(["en", "zh-CN"])("say in %s how to bring back a server that the example crashes", async (language) => {
    expect((await call(`simulate --start 3 --lang ${language}`)).err).toContain("--then");
    expect(await call("simulate --then --start 3")).toMatchObject({
      out: expect.stringContaining("S3 is back"),
      err: "",
    });
  });

  slowTest("that need the example's own step suggest a command that runs", async () => {
    const [, command = ""] = /use (zk-elect .*)/.exec((await call("simulate --restart 3")).err) ?? [];
    expect((await run(argumentsOf(command))).out).toContain("S3 is back");
  });
});

describe("--down next to --start", () => {
  test("keeps its result, and gets a note whose flag crashes the server", async () => {
    const { out, err } = await call("simulate --servers 5 --start 1,2,3,4,5 --down 3");
    expect(out).toBe((await call("simulate --servers 5 --start 1,2,3,4,5")).out);
    expect(linesOf(err)).toEqual([
      expect.stringMatching(/starts S3\. .* remove --down, and put --fail 3 after --start$/),
    ]);
    expect((await call("simulate --servers 5 --start 1,2,3,4,5 --fail 3")).out).toContain("S3 fails");
  });

  test.each([
    "--down 3 --start 3",
    "--down 3 --start 1,2",
    "--down 3 --start 1,2,3 --fail 3",
    "--leader 1 --down 3 --start 2,3",
  ])("%s does what it says, and gets no such note", async (flags) => {
    const { code, err } = await call(`simulate --servers 3 ${flags}`);
    expect([code, err.includes("remove --down")]).toEqual([0, false]);
  });
});

test("a wipe of a running server in a file names the step before it", async () => {
  const fileWith = (steps: string) => ({ "c.yaml": `servers: 3\nleader: 3\nsteps: [${steps}]\n` });
  const { err } = await call("simulate c.yaml", fileWith("wipe: 3"));
  const [, crash] = /crash it first, with the step "(.*)"/.exec(err) ?? [];
  expect((await call("simulate c.yaml", fileWith(`${crash}, wipe: 3`))).code).toBe(0);
});
