import { counterOf, hexZxid } from "../../../../core/zxid.ts";
import { isSameServer } from "../../analysis/causes.ts";
import { citeFile, listDirectories } from "../../analysis/data-directories.ts";
import type { Rule } from "../../engine/rule.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";

export const dataHoleRule: Rule<"data-hole"> = {
  kind: "data-hole",
  summary: "A server can start, but some writes are in neither its snapshot nor its transaction logs.",
  severities: ["error", "warning"],
  needs: ["data files"],
  basis: ({ severity }) => (severity === "error" ? "observed" : "inferred"),
  rank: "urgent",
  check: findHoles,
  causedBy: [{ kind: "database", because: "The server's release refuses to load such data.", when: isSameServer }],
};

function findHoles(facts: Facts): FindingOf<"data-hole">[] {
  return listDirectories(facts).flatMap(({ startup, sids }) => {
    if (startup.kind !== "votes") return [];
    const certain = startup.holes.find(({ upTo }) => counterOf(upTo) > 0);
    const hole = certain ?? startup.holes[0];
    if (!hole) return [];
    const evidence = startup.holes.map(({ file }) => citeFile(file, facts));
    return findingFromFiles(certain ? "error" : "warning", sids, evidence, {
      kind: "data-hole",
      after: hexZxid(hole.after),
      upTo: hexZxid(hole.upTo),
      ...(startup.remarks.some(({ kind }) => kind === "gap") && { stopsNewerReleases: true }),
    });
  });
}
