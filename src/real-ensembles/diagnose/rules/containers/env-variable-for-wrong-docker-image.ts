import { findProfileByIdVariable } from "../../../../core/formats/containers/images.ts";
import { groupBy } from "../../../../core/trace/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromFiles } from "../../facts/facts.ts";

export const ignoredVariableRule: Rule<"ignored-variable"> = {
  kind: "ignored-variable",
  summary:
    "The image does not read a variable that is set in a Compose file or in `docker run`. Examples: `ZOO_MY_ID` " +
    "for Bitnami's image, which reads `ZOO_SERVER_ID`, or `ZOOKEEPER_SERVER_1` for an image that reads a single " +
    "list.",
  severities: ["error"],
  needs: ["containers"],
  basis: "observed",
  check({ configs }) {
    const all = configs.flatMap(({ ignored = [] }) => ignored);
    return groupBy(all, ({ name, wanted, server }) => `${server?.id ?? name} ${wanted}`).map((group) => {
      const [{ name, wanted, server }] = group;
      const evidence = group.map((one) => one.evidence);
      const servers = server && {
        id: server.id,
        names: [...new Set(group.map((one) => one.name))],
        places: [...new Set(group.flatMap((one) => one.server?.place ?? []))],
      };
      return findingFromFiles("error", [], evidence, {
        kind: "ignored-variable",
        name,
        wanted,
        ...(servers && { servers }),
        ...(findProfileByIdVariable(wanted)?.requiresIdAndPort && { isRequired: true }),
      });
    });
  },
};
