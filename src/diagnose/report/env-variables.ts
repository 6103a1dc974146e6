import { imageSettingsFor } from "../../formats/containers/images.ts";
import { findCommonSetup } from "../evidence/containers.ts";
import type { Facts } from "../facts/facts.ts";

/** Undefined if the user can edit zoo.cfg directly. */
export function envVariablesBySetting(facts: Facts): Readonly<Record<string, string>> | undefined {
  const { configs } = facts;
  const hasEditableConfig = configs.some(({ origin, isOpen }) => origin === undefined || isOpen);
  return hasEditableConfig ? undefined : imageSettingsFor(findCommonSetup(facts, [])?.id ?? "");
}

/** `initLimit=10` becomes `ZOO_INIT_LIMIT=10`, and `initLimit` becomes `initLimit (ZOO_INIT_LIMIT)`. */
export function replaceSettingsWithVariables(text: string, variables: Readonly<Record<string, string>> = {}): string {
  return Object.entries(variables).reduce((result, [setting, variable]) => {
    const value = new RegExp(`(?<![\\w.])${setting}=`, "g");
    const bare = new RegExp(`(?<![\\w.=])${setting}(?![\\w=])`);
    if (value.test(result)) return result.replace(value, `${variable}=`);
    return variable.includes("=") ? result : result.replace(bare, `$& (${variable})`);
  }, text);
}
