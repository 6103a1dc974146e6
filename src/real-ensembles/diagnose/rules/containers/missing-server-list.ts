import { groupBy } from "../../../../core/trace/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromFiles } from "../../facts/facts.ts";

export const noServerListRule: Rule<"no-server-list"> = {
  kind: "no-server-list",
  summary:
    "Several containers seem meant to form an ensemble, but have no server list. The containers can come from " +
    "Compose, `docker run` or Kubernetes, and can be replicas of one service.",
  severities: ["error"],
  needs: ["containers"],
  basis: "inferred",
  check({ containers }) {
    const all = containers.flatMap(({ name, setup, missingServerList, scaled }) =>
      setup && missingServerList ? [{ name, setup, unlisted: missingServerList, scaled }] : [],
    );
    return groupBy(all, ({ setup, scaled }) => `${setup.list} ${setup.id} ${scaled?.as} ${scaled?.name}`).map(
      (group) => {
        const [{ setup, scaled }] = group;
        const lines = scaled ? [group[0].unlisted] : group.map(({ unlisted }) => unlisted);
        const hosts = scaled ? [scaled.name] : namesOf(group);
        const detail = {
          kind: "no-server-list",
          hosts,
          id: setup.id,
          list: setup.list,
          ...(scaled && { scaled }),
        } as const;
        return findingFromFiles("error", [], lines, detail);
      },
    );
  },
};

/** Empty if a container has no name, because a server list of only the others would be wrong. */
function namesOf(containers: readonly { readonly name: string | undefined }[]): string[] {
  const names = containers.map(({ name }) => name);
  return names.every((name) => name !== undefined) ? names : [];
}
