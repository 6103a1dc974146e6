import { expect } from "vitest";
import { run } from "../cli/fake-io.ts";
import { sampleEach, slowTest } from "../support/tiers.ts";

async function expectElectionNumbers(json: string): Promise<void> {
  const examples = new Set(json.match(/simulate higher-clock-loses[^"]*/g));
  expect(examples.size).toBeGreaterThan(0);
  for (const example of examples) expect((await run(example.split(" "))).out, example).toMatch(/election (epoch )?5/);
}

sampleEach(["clock", "newer-election", "older-election"])(
  "the examples for %s show an election number",
  async (term) => {
    const { terms } = JSON.parse((await run(["rules", term, "--json"])).out);
    await expectElectionNumbers(JSON.stringify(terms));
  },
);

slowTest("the example for a mistake about election numbers shows one", async () => {
  const { questions } = JSON.parse((await run(["quiz", "higher-clock-loses", "--json"])).out);
  await expectElectionNumbers(JSON.stringify(questions.map(({ choices }: { choices: unknown }) => choices)));
});
