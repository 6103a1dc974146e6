import { imageSettingsFor, settingsWithoutVariable } from "../../../core/formats/containers/images.ts";
import { findCommonSetup } from "../evidence/containers.ts";
import type { Facts } from "./facts.ts";

/** Undefined if the user can edit zoo.cfg directly. */
export function envVariablesBySetting(facts: Facts): Readonly<Record<string, string>> | undefined {
  const all = hasEditableConfig(facts) ? undefined : imageSettingsFor(findCommonSetup(facts, [])?.id ?? "");
  const unsettable = findUnsettableSettings(facts);
  return all && Object.fromEntries(Object.entries(all).filter(([setting]) => !unsettable.includes(setting)));
}

export function findUnsettableSettings(facts: Facts): string[] {
  const images = hasEditableConfig(facts) ? [] : facts.configs.flatMap(({ container }) => container?.image ?? []);
  return [...new Set(images.flatMap(settingsWithoutVariable))];
}

function hasEditableConfig({ configs }: Facts): boolean {
  return configs.some(({ origin, isOpen }) => origin === undefined || isOpen);
}
