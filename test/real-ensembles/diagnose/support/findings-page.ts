/** Generates docs/findings.md from the rules. */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { AnyRule } from "../../../../src/real-ensembles/diagnose/engine/rule.ts";
import { rules } from "../../../../src/real-ensembles/diagnose/rules/index.ts";

const rulesFolder = join(import.meta.dirname, "../../../../src/real-ensembles/diagnose/rules");

const introduction = `# Findings of \`diagnose\`

This page lists everything that [\`diagnose\`](diagnose.md) can report. \`npm run golden\` generates it from the rules in \`src/real-ensembles/diagnose/rules/\`.

- **Kind** is the \`kind\` in \`--json\`, and the value for \`--ignore\`.
- **Severity** applies while the fault lasts. Notes do not count as problems.
- **Input** is where the fault can show. "Containers" are Compose files, \`docker run\` commands, Kubernetes manifests and pod lists.
- **Basis** is the \`basis\` in \`--json\`. It is "observed" if the quoted lines show the fault, and "inferred" if the fault is concluded from
  missing lines or is only the likeliest cause. An inferred finding never comes before an observed cause for the same servers.
- **Rule** is the source file, in the topic's folder of \`src/real-ensembles/diagnose/rules/\`.

[Follow a fix](diagnose.md#follow-a-fix) says when a fix removes data.

A finding that only follows from another one is left out of the text, and has \`"explained": true\` in \`--json\`. A note is never a cause.
In a rule's source, \`causedBy\` and \`explains\` list its possible causes and symptoms.`;

export function renderFindingsPage(): string {
  const sorted = rules.all.toSorted((a, b) => (a.kind < b.kind ? -1 : 1));
  const sections = [introduction, ...topics().map((topic) => topicSection(topic, sorted))];
  return `${sections.join("\n\n")}\n`;
}

function topics(): string[] {
  return readdirSync(rulesFolder, { withFileTypes: true })
    .flatMap((entry) => (entry.isDirectory() ? [entry.name] : []))
    .sort();
}

/** Returns the file of each rule in a topic's folder, keyed by the rule's kind. */
function ruleFilesOf(topic: string): Map<string, string> {
  return new Map(
    readdirSync(join(rulesFolder, topic)).flatMap((file) => {
      const source = readFileSync(join(rulesFolder, topic, file), "utf8");
      return [...source.matchAll(/^export const \w+: Rule<"([\w-]+)">/gm)].map(
        ([, kind = ""]) => [kind, file] as const,
      );
    }),
  );
}

function topicSection(topic: string, all: readonly AnyRule[]): string {
  const files = ruleFilesOf(topic);
  const rows = all
    .filter(({ kind }) => files.has(kind))
    .map(({ kind, summary, severities, needs, basis }) => [
      `\`${kind}\``,
      summary,
      severities.join(", "),
      needs.join(", "),
      typeof basis === "string" ? basis : "either",
      `\`${files.get(kind)}\``,
    ]);
  return `## ${topic.charAt(0).toUpperCase()}${topic.slice(1)}\n\n${table(["Kind", "Meaning", "Severity", "Input", "Basis", "Rule"], rows)}`;
}

function table(header: readonly string[], rows: readonly (readonly string[])[]): string {
  return [header, header.map(() => "---"), ...rows].map((cells) => `| ${cells.join(" | ")} |`).join("\n");
}
