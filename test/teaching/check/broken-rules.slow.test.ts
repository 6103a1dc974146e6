/** Breaks the election on purpose, to show that every property can fail. */
import { expect, test, vi } from "vitest";
import type { QuorumVerifier } from "../../../src/core/election/quorum.ts";
import type { compareVotes } from "../../../src/core/election/vote.ts";
import { check } from "../../../src/library/check.ts";
import { traceText } from "../../../src/library/traces.ts";
import { run } from "../../cli/fake-io.ts";
import { findViolatedProperties } from "./violations.ts";

const broken = vi.hoisted(() => ({ rule: "none" }));

vi.mock("../../../src/core/election/vote.ts", async (load) => {
  const real = await load<{ compareVotes: typeof compareVotes }>();
  const compare: typeof compareVotes = (candidate, held, weight) =>
    real.compareVotes(broken.rule === "zxid" ? { ...candidate, zxid: held.zxid } : candidate, held, weight);
  return { ...real, compareVotes: compare };
});

vi.mock("../../../src/core/election/quorum.ts", async (load) => {
  const real = await load<{ QuorumVerifier: typeof QuorumVerifier }>();
  class Verifier extends real.QuorumVerifier {
    override isQuorum(support: Parameters<QuorumVerifier["isQuorum"]>[0]): boolean {
      return broken.rule === "quorum" || super.isQuorum(support);
    }
  }
  return { ...real, QuorumVerifier: Verifier };
});

/** S3 has the highest sid but the oldest data. */
const servers = [9, 8, 7].map((zxid, at) => ({ sid: at + 1, zxid, epoch: 1 }));
/** A scenario in which S3 has no working link to the others, so it receives no better vote even on a fast network. */
const isolated = { servers, network: { cut: [{ to: 3 }, { from: 3 }] } };

test.each([
  ["none", { servers }, []],
  ["none", isolated, []],
  ["zxid", { servers }, ["best-vote"]],
  ["quorum", isolated, ["agreement", "one-leader", "best-vote"]],
])("with the broken rule %s, %j violates %j on a fast network", (rule, scenario, expected) => {
  broken.rule = rule;
  const { violations, complete } = check({ ...scenario, until: "elected" }, { wait: "own" });
  expect({ complete, violated: violations.map(({ property }) => property) }).toEqual({
    complete: true,
    violated: expected,
  });
  for (const { property, trace } of violations) expect(findViolatedProperties(traceText(trace)).at).toContain(property);
});

test("the report of a leader with old data warns of lost writes, and does not call the result known behaviour", async () => {
  broken.rule = "zxid";
  const { code, out } = await run("check --servers 3 --zxid 9,8,7 --epoch 1".split(" "));
  expect(code).toBe(1);
  expect(out).toMatch(/^best-vote .* VIOLATED$/m);
  expect(out.replace(/\s+/g, " ")).toContain("may lack committed writes");
  expect(out.replace(/\s+/g, " ")).not.toContain("known behaviour");
});

test("two leaders are not called known behaviour if a leader also has old data", async () => {
  broken.rule = "quorum";
  const { out } = await run(["check", "--wait", "own"], { stdin: JSON.stringify({ ...isolated, until: "elected" }) });
  expect(out.match(/VIOLATED/g)).toHaveLength(3);
  expect(out).not.toContain("known behaviour");
});
