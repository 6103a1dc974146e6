import type { Unevaluated } from "../../formats/containers/docker-entrypoint-config.ts";
import { list, pluralForm } from "../../messages/grammar.en.ts";
import { groupBy } from "../../trace/lists.ts";

const phrases: Record<Unevaluated["kind"], (names: readonly string[]) => string> = {
  variable: (names) => `the ${pluralForm(names, "value", "values")} of ${list(names)}`,
  file: (names) => `the ${pluralForm(names, "file", "files")} ${list(names)}`,
  config: (names) =>
    `the configuration mounted into the ${pluralForm(names, "container", "containers")} ${list(names)}`,
  image: (names) => `the unknown ${pluralForm(names, "image", "images")} ${list(names)}`,
  script: (names) => `the container setup of ${list(names)} (such as a custom start command)`,
};

export function describeUnchecked(all: readonly Unevaluated[]): string {
  const parts = groupBy(all, ({ kind }) => kind).map((group) => phrases[group[0].kind](group.map(({ name }) => name)));
  return `Not checked: settings that depend on ${parts.join(", or on ")}.`;
}
