import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { lookUpTerm } from "../look-up-term.ts";

test.each([
  ["how do I restart the leader", "leader"],
  ["怎么重启 leader", "leader"],
  ["How long does a session last?", "session"],
  ["Does leader election use TCP or UDP?", "election"],
  ["How long does Kafka elect?", "controller"],
  ["4台和3台哪个更可靠", "server"],
])("%s has no sure answer, and gets at most three titles, among them that of %s", async (phrase, id) => {
  const { out, code } = await run(["rules", phrase]);
  expect([code, out.split("\n")[0]]).toEqual([0, "No sure answer. One of these may be your question"]);
  const titles = out.match(/zk-elect rules \S+/g) ?? [];
  expect(titles).toContain(`zk-elect rules ${id}`);
  expect(titles.length).toBeLessThanOrEqual(3);

  const found = JSON.parse((await run(["rules", phrase, "--json"])).out);
  const answered = [found.terms, found.questions, found.misunderstandings, found.myths].flat();
  expect(found.nearest).toBe(true);
  expect(answered.map((entry) => `zk-elect rules ${entry.id}`)).toContain(found.related[0].command);
  expect((await lookUpTerm("What is a session?")) as object).not.toHaveProperty("nearest");
});

test("the answer to a question starts with the heading of its entry, and ends with two other matches", async () => {
  const { out } = await run(["rules", "How long does failover take with 5 servers?"]);
  expect(out).toMatch(/^Best match:\n\nHow long does an election take\?/);
  expect(out).toMatch(/\nOther matches\n(?: {2}.+\n {2}zk-elect rules \S+\n){2}$/);
});
