/** The scenarios that come with the program, from fixtures/scenarios (see src/build/builtins.mjs). */
import scenarios from "virtual:builtin-scenarios";
import { pathToLocation } from "../../errors/path.ts";
import type { LocalizedText } from "../model/cluster.ts";
import type { Description } from "../model/description.ts";

/** All built-in scenarios in name order; `text` is the YAML with its comments, `protocol` the one they are meant for. */
export function builtinScenarios(): { name: string; title: LocalizedText; text: string; protocol: string }[] {
  return scenarios.map(({ name, text, description }) => {
    const { title, protocol = "zookeeper" } = description as { title: LocalizedText; protocol?: string };
    return { name, title, text, protocol };
  });
}

/** What the built-in scenario of this name describes, before it is checked. Problems name the scenario in place of a file. */
export function builtinDescription(name: string): Description | undefined {
  const found = scenarios.find((scenario) => scenario.name === name);
  if (!found) return undefined;
  return { data: found.description, faults: [], place: (path) => ({ file: name, ...pathToLocation(path) }) };
}

/** To begin with: who wins, who stays, why a majority, and what becomes of writes. */
export const starterScenarios: readonly string[] = [
  "five-server-restart",
  "five-server-cold-start",
  "five-server-zxid-wins",
  "split-in-half",
  "deposed-leader",
];
