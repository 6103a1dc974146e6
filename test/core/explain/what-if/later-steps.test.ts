/** `--what-if` and `--why-not` in runs that go on after an election. */
import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../../support/tiers.ts";

async function explain(flags: string): Promise<string> {
  return (await run(["explain", ...flags.split(" ")])).out.replace(/\s+/g, " ");
}

const articles = "--servers 5 --zxid 8,8,8,7,7 --epoch 1 --leader 3 --what-if 4.zxid=8 --fail 3,5";

sampleEach(["", " --restart 3,5", " --restart 3 --write 1 --restart 5"])(
  "the articles' election has two rounds, whoever joins later:%s",
  async (steps) => {
    expect(await explain(articles + steps)).toContain("│ rounds │ 2 │ 2 │");
  },
);

test("the JSON keeps the rounds of the trace's result, which include those of later joiners", async () => {
  const { whatIf } = JSON.parse(await explain(`${articles} --restart 3,5 --json`));
  expect([whatIf.before.rounds, whatIf.after.rounds]).toEqual([4, 3]);
});

test("a run without an election is not said to take rounds", async () => {
  const text = await explain("--servers 3 --leader 3 --fail 3 --restart 3 --fail 2 --what-if 3.up");
  expect(text).toContain("│ rounds │ 2 │ - │");
  expect(text).not.toMatch(/(takes|now|instead of) -/);
});

const inTurn = "--servers 3 --start 1,2,3 --fail 2 --why-not 1";

slowTest(
  "a server that lost by its zxid is given a higher zxid, and the earlier election that this alters is named",
  async () => {
    const text = await explain(inTurn);
    expect(text).toContain("lower zxid (0 < 1:0)");
    expect(text).toContain(
      "S1 would have won if it had started with zxid 1 instead of 0. Step 2 would have elected S1, not S2.",
    );
    expect(await explain(`${inTurn} --lang zh`)).toMatch(/第 2 步当选的\s?会是 S1，而不是 S2/);
  },
);
