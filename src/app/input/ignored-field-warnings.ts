import type { Description } from "../../scenario/model/unvalidated-scenario.ts";
import { findIgnoredFields, findProtocolSettings } from "../protocols/parse-scenario.ts";
import type { Notice } from "./caller.ts";
export function findIgnoredFieldNotices(
  { data, implied = [] }: Description,
  protocols: readonly string[],
  set: readonly string[] = [],
): Notice[] {
  const groups = new Map<string, { readonly protocols: string[]; readonly fields: readonly string[] }>();
  for (const protocol of protocols) {
    const fields = findIgnoredFields(data, protocol).filter((name) => !implied.includes(name));
    const key = [...fields].sort().join();
    const group = groups.get(key) ?? { protocols: [], fields };
    group.protocols.push(protocol);
    groups.set(key, group);
  }
  const forOthers = findProtocolSettings(set).filter(({ protocol }) => !protocols.includes(protocol));
  const ignoredByAll = { protocols, fields: [...new Set(forOthers.map(({ name }) => name))] };
  return [...groups.values(), ignoredByAll]
    .filter(({ fields }) => fields.length > 0)
    .map((group) => ({ kind: "ignored-fields", ...group }));
}
