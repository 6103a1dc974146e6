import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";

async function tell(command: string, scenario: object): Promise<string> {
  const files = { "run.json": JSON.stringify({ leader: 1, steps: [{ fail: [1] }], ...scenario }) };
  return (await run([command, "run.json"], { files })).out.replace(/\s+/g, " ");
}

const survives = "The write with zxid 3 is not lost: S1 and S2 had already logged it, and the new leader S2";

test.each(["simulate", "explain"])(
  "%s tells of a write after `committed` as it does of a proposal",
  async (command) => {
    const proposed = { zxids: [2, 2, 2, 2, 1], steps: [{ write: { n: 1, reach: [2] } }, { fail: [1] }] };
    expect(await tell(command, proposed)).toContain(survives);
    expect(await tell(command, { zxids: [3, 3, 2, 2, 1], committed: 2 })).toContain(survives);
  },
);

test.each([
  ["is committed", { zxids: [3, 3, 3, 2, 1], committed: 3 }],
  ["may have been committed", { zxids: [3, 3, 2, 2, 1] }],
  ["only the old leader has", { zxids: [3, 2, 2, 2, 1], committed: 2 }],
])("a write that %s is not said to survive", async (_, scenario) => {
  const text = await tell("simulate", scenario);
  expect(text).toContain("becomes the leader");
  expect(text).not.toContain("not lost");
});
