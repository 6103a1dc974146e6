import { hexZxid } from "../../../zxid.ts";
import { citeFile, listDirectories } from "../../analysis/data-directories.ts";
import type { Rule } from "../../engine/rule.ts";
import { isMyidFile } from "../../evidence/data-dir.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";

export const newestDataRule: Rule<"newest-data"> = {
  kind: "newest-data",
  summary: "Of several data directories, this server's has the highest zxid and no hole.",
  severities: ["note"],
  needs: ["data files"],
  basis: "observed",
  check: findNewestData,
};

function findNewestData(facts: Facts): FindingOf<"newest-data">[] {
  const directories = listDirectories(facts);
  const sids = directories.flatMap((directory) => directory.sids);
  const withoutData = facts.myids
    .map(({ file }) => file)
    .filter((file) => isMyidFile(file) && directories.every(({ myidFile }) => myidFile !== file));
  // Directories with the same id are copies, or belong to different ensembles.
  if (directories.length + withoutData.length < 2 || new Set(sids).size < sids.length) return [];
  const sound = directories.flatMap(({ startup, ...directory }) =>
    startup.kind === "votes" && startup.holes.length === 0 ? [{ ...directory, startup }] : [],
  );
  const zxid = sound.reduce((highest, { startup }) => (startup.zxid > highest ? startup.zxid : highest), 0n);
  const newest = sound.filter(({ startup }) => startup.zxid === zxid);
  if (zxid === 0n) return [];
  const isComplete = (path: string) =>
    sound.some((one) => one.path === path && one.startup.remarks.every(({ kind }) => kind !== "no-logs"));
  const evidence = newest.map(({ startup, path }) => citeFile(startup.lastFile ?? path, facts));
  const newestSids = newest.every((one) => one.sids.length > 0) ? newest.flatMap((one) => one.sids) : [];
  return [
    findingFromFiles("note", newestSids, evidence, {
      kind: "newest-data",
      zxid: hexZxid(zxid),
      directories: newest.map(({ path }) => path),
      incomplete: directories.map(({ path }) => path).filter((path) => !isComplete(path)),
      withoutData: withoutData.map((file) => file.replace(/[/\\]?myid$/, "") || "."),
      inputs: [...directories.flatMap(({ folders }) => folders), ...withoutData],
    }),
  ];
}
