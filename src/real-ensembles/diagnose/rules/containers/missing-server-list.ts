import { areListedTogether } from "../../../../core/formats/containers/compose-network.ts";
import { haveIdsOfEnsemble } from "../../../../core/formats/containers/entrypoint.ts";
import type { Workload } from "../../../../core/formats/containers/kubernetes-workloads.ts";
import { groupBy } from "../../../../core/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import type { Container } from "../../evidence/containers.ts";
import { quoteField } from "../../evidence/manifests.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";

export const noServerListRule: Rule<"no-server-list"> = {
  kind: "no-server-list",
  summary:
    "Several containers seem meant to form an ensemble, but have no server list. A list of one server for several " +
    "pods counts as none.",
  severities: ["error"],
  needs: ["containers"],
  basis: "inferred",
  check: (facts) => [...findMissingLists(facts), ...facts.workloads.flatMap(findListOfOne)],
};

function findMissingLists(facts: Facts): FindingOf<"no-server-list">[] {
  const containers = [...facts.containers, ...findSeparateWorkloads(facts)];
  const all = containers.flatMap(({ name, setup, missingServerList, scaled, workload }) =>
    setup && missingServerList ? [{ name, setup, unlisted: missingServerList, scaled, workload }] : [],
  );
  return groupBy(all, ({ setup, scaled }) => `${setup.list} ${setup.id} ${scaled?.as} ${scaled?.name}`).map((group) => {
    const [{ setup, scaled, workload }] = group;
    const lines = scaled ? [group[0].unlisted] : group.map(({ unlisted }) => unlisted);
    const hosts = scaled ? [scaled.name] : namesOf(group);
    const detail = {
      kind: "no-server-list",
      hosts,
      id: setup.id,
      list: setup.list,
      ...(scaled && { scaled }),
      ...(workload && !scaled && { areWorkloads: true as const }),
    } as const;
    return findingFromFiles("error", [], lines, detail);
  });
}

/** As after a chart was rendered for one replica, and then scaled up. */
function findListOfOne(workload: Workload): FindingOf<"no-server-list">[] {
  const { kind, name, pods, servers, isStandalone } = workload;
  if (!isStandalone || pods.count < 2 || (kind !== "StatefulSet" && kind !== "Deployment")) return [];
  const { id = "", list = "" } = servers[0]?.setup ?? {};
  const detail = { hosts: [name], id, list, scaled: { as: kind, name }, pods: pods.count } as const;
  const replicas = quoteField(workload, ["spec"], "replicas");
  return [findingFromFiles("error", [], [replicas], { kind: "no-server-list", ...detail })];
}

/** The workloads of one ensemble may each have their own file, so the reader of a manifest cannot tell. */
function findSeparateWorkloads({ containers, objects }: Facts): Container[] {
  const standalone = containers.filter(({ workload }) => workload?.withoutList);
  const lines = objects.flatMap(({ text }) => text.split("\n"));
  const haveIds = (group: Container[]) => haveIdsOfEnsemble(group.flatMap(({ workload }) => workload?.variables ?? []));
  return groupBy(standalone, ({ workload }) => workload?.namespace)
    .map((group) => groupBy(group, ({ name }) => name).map(([first]) => first))
    .filter((group) => haveIds(group) || areListedTogether(namesOf(group), lines))
    .flatMap((group) =>
      group.map((container) => ({ ...container, missingServerList: container.workload?.withoutList })),
    );
}

/** Empty if a container has no name, because a server list of only the others would be wrong. */
function namesOf(containers: readonly { readonly name: string | undefined }[]): string[] {
  const names = containers.map(({ name }) => name);
  return names.every((name) => name !== undefined) ? [...new Set(names)] : [];
}
