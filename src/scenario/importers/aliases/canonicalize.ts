/** Converts the accepted shorthand forms of a scenario to the form that the schema defines. */

import type { Path } from "../../../errors/field-path.ts";
import { isMapping } from "../../../parsers/object-guards.ts";
import { mergeNotices } from "../../model/import-notice.ts";
import { hasTooManySteps } from "../../model/limits.ts";
import type { Description } from "../../model/unvalidated-scenario.ts";
import { findEquivalentRelease } from "../../model/zookeeper-versions.ts";
import { parseCellValue } from "../../values/field-names.ts";
import { convertUnits } from "../../values/units.ts";
import { translateChineseFields } from "./chinese-fields.ts";
import { canonicalizeServers, looksLikeServer } from "./server-aliases.ts";
import { buildSetupSteps, canonicalizeSteps, findTopLevelStep } from "./step-aliases.ts";

type Data = Record<string, unknown>;

/**
 * Rewrites the shorthand in a scenario to the form that the schema expects. For example, `servers: [1, 2]` becomes
 * `servers: [{ sid: 1 }, { sid: 2 }]`, `S3` becomes 3, and `30s` becomes 30000. Unrecognized values are left unchanged,
 * so that the schema check reports them.
 */
export function canonicalize(as: Description): Description {
  if (!isMapping(as.data) || !hasTooManySteps(as.data)) return canonicalizeAll(as);
  // There are too many steps, so do not waste time converting them. They will be rejected, unless flags replace them.
  const others = canonicalizeAll({ ...as, data: { ...as.data, steps: [] } });
  return { ...others, data: { ...(others.data as Data), steps: as.data["steps"] } };
}

function canonicalizeAll(as: Description): Description {
  const description = translateChineseFields(as);
  const { data: written } = description;
  const isBare = Array.isArray(written) && written.some(looksLikeServer);
  const all = isBare ? { servers: written } : written;
  if (!isMapping(all)) return description;
  const alone = findTopLevelStep(all);
  const data = alone === undefined ? all : withStep(all, alone);
  const { pathOf, notices = [], steps: standing, ...said } = canonicalizeServers(data);
  const steps = canonicalizeSteps(data["steps"]);
  const made: Data = { ...data, ...("steps" in data ? { steps } : standing && { steps: standing }), ...said };
  for (const field of ["leader", "steps", "network", "timing", "expect", "commitLogCount"]) {
    if (field in made) made[field] = convertUnits(field, made[field]);
  }
  const before = "steps" in data ? buildSetupSteps(made["steps"], standing) : [];
  if (before.length > 0) made["steps"] = [...before, ...(made["steps"] as readonly unknown[])];
  if (typeof made["epoch"] === "string") made["epoch"] = parseCellValue("epoch", made["epoch"]);
  if ("release" in made) made["release"] = findEquivalentRelease(made["release"]);
  return {
    ...description,
    data: made,
    notices: mergeNotices(description.notices, notices),
    ...(standing && !("steps" in data) && { implied: [...(description.implied ?? []), "steps"] }),
    place: (path, key) => {
      const [first, index, ...rest] = path;
      if (first === "steps" && typeof index === "number" && before.length > 0) {
        const at = index - before.length;
        return description.place(at < 0 ? ["servers"] : alone === undefined ? ["steps", at, ...rest] : rest, key);
      }
      if (alone !== undefined && first === "steps") return description.place(rest, key);
      const inList: Path =
        first === "servers" && typeof index === "number" ? ["servers", ...pathOf(index, rest)] : path;
      return description.place(isBare && first === "servers" ? inList.slice(1) : inList, key);
    },
  };
}

function withStep(all: Data, name: string): Data {
  const { [name]: given, ...data } = all;
  return { ...data, steps: [{ [name]: given }] };
}
