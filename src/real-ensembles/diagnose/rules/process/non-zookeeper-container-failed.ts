import { groupBy } from "../../../../core/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromFiles } from "../../facts/facts.ts";
import { exceptionMessageOf } from "../../parse/java-errors.ts";

export const neighbourRule: Rule<"neighbour"> = {
  kind: "neighbour",
  summary:
    "The combined output of several containers shows that a program other than ZooKeeper exited. Its error does not " +
    "mention ZooKeeper.",
  severities: ["warning"],
  needs: ["host output"],
  basis: "observed",
  check(facts) {
    const ends = facts.neighbours.filter(({ endedContainer }) => endedContainer);
    return groupBy(ends, ({ name }) => name).map(([{ name, evidence }]) => {
      const reason = exceptionMessageOf(evidence.text);
      return findingFromFiles("warning", [], [evidence], { kind: "neighbour", name, reason });
    });
  },
};
