/** What a setting of zoo.cfg is called where an image writes that file from variables. */
import { imageSettingsFor } from "../../deployment/images.ts";
import { findCommonSetup } from "../evidence/config/container-setup.ts";
import type { Facts } from "../facts/facts.ts";

/** The variables by the settings that they become; none where a zoo.cfg is there, which a person can write. */
export function envVariablesBySetting(facts: Facts): Readonly<Record<string, string>> | undefined {
  const { configs } = facts;
  const isWritten = configs.some(({ origin, isOpen }) => origin === undefined || isOpen);
  return isWritten ? undefined : imageSettingsFor(findCommonSetup(facts, [])?.id ?? "");
}

/** `ZOO_INIT_LIMIT=10` in place of `initLimit=10`; a setting that never has a value keeps its name, with the variable behind it. */
export function replaceSettingsWithVariables(text: string, variables: Readonly<Record<string, string>> = {}): string {
  return Object.entries(variables).reduce((said, [setting, variable]) => {
    const value = new RegExp(`(?<![\\w.])${setting}=`, "g");
    const bare = new RegExp(`(?<![\\w.=])${setting}(?![\\w=])`);
    if (value.test(said)) return said.replace(value, `${variable}=`);
    return variable.includes("=") ? said : said.replace(bare, `$& (${variable})`);
  }, text);
}
