import { groupBy } from "../../../../core/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromFiles } from "../../facts/facts.ts";

export const badVariableRule: Rule<"bad-variable"> = {
  kind: "bad-variable",
  summary:
    "A container lacks an environment variable that its image requires, or has a server list in the format of a " +
    "different image.",
  severities: ["error"],
  needs: ["containers"],
  basis: "observed",
  tags: ["config-error", "config-line"],
  endsBy: ["later-status"],
  check({ containers }) {
    const all = containers.flatMap(({ name, setup, scaled, badVariables }) =>
      badVariables.map((one) => ({ ...one, container: name, id: setup?.id ?? "", scaled })),
    );
    return groupBy(all, ({ name, problem, id }) => `${name} ${problem} ${id}`).map((group) => {
      const [{ name, problem, id, addresses, scaled }] = group;
      const evidence = group.map((one) => one.evidence);
      const names = group.flatMap(({ container }) => container ?? []);
      return findingFromFiles("error", [], evidence, {
        kind: "bad-variable",
        name,
        problem,
        id,
        containers: names,
        addresses,
        ...(problem === "no-id" && scaled && { scaled }),
      });
    });
  },
  explains: [
    {
      kinds: ["no-client-port"],
      because: "The image takes the client port from a variable.",
      when: (_effect, cause) => cause.problem === "no-client-port" || cause.problem === "bare-addresses",
    },
    {
      kinds: ["stand-alone"],
      because: "The image writes no server lines.",
      when: (_effect, cause) => cause.problem === "bare-addresses" || cause.problem === "several-lines",
    },
    {
      kinds: ["bad-server-line"],
      because: "The whole list is in the wrong format.",
      when: (_effect, cause) => cause.problem === "list-format" || cause.problem === "bare-addresses",
    },
  ],
};
