/** Generates docs/findings.md from the rules, and from one test case of each. */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { AnyRule } from "../../../../src/real-ensembles/diagnose/engine/rule.ts";
import type { Evidence } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { describeFinding } from "../../../../src/real-ensembles/diagnose/report/describe-finding.ts";
import { diagnoseMessagesOf } from "../../../../src/real-ensembles/diagnose/report/translations.ts";
import { rules } from "../../../../src/real-ensembles/diagnose/rules/index.ts";
import { diagnoseFiles, type Files } from "./test-rule.ts";

/** A test case that must be reported. Its name completes the sentence "It is reported if …". */
export interface Sample {
  readonly name: string;
  readonly files: Files;
}

const rulesFolder = join(import.meta.dirname, "../../../../src/real-ensembles/diagnose/rules");

const introduction = `<!-- npm run golden generates this page from src/real-ensembles/diagnose/rules/, and from the first invalid case of each rule's test. -->

# Findings of \`diagnose\`

This page lists everything that [\`diagnose\`](diagnose.md) can report. To find your problem, search the page for a few words of your
report or your log.

Each heading is a kind of finding. That name is the \`kind\` in \`--json\`, and the value for \`--ignore\`. Each kind has one example.
It shows the lines of a small input that reveal the fault, and then what \`diagnose\` says. Your own report also gives the effect and the fix.
S2 means the server with id 2. A "server line" is a \`server.N=…\` line of the configuration, and those lines form the "server list".

- **Severity** applies while the fault lasts. A fault that is over usually becomes a note. Errors and warnings give exit code 1,
  and notes do not.
- **Input** says where the fault can show. "Containers" are Compose files, \`docker run\` commands, Kubernetes manifests and pod lists.
- **Basis** is "observed" if the quoted lines show the fault. It is "inferred" if the fault is only the likeliest cause, or if
  \`diagnose\` concludes it from lines that are missing.`;

export async function renderFindingsPage(samples: ReadonlyMap<string, Sample>): Promise<string> {
  const sorted = rules.all.toSorted((a, b) => (a.kind < b.kind ? -1 : 1));
  const topics = listTopics();
  const sections = [introduction, `Topics: ${topics.map((topic) => `[${topic}](#${topic})`).join(", ")}.`];
  for (const topic of topics) {
    sections.push(`## ${topic.charAt(0).toUpperCase()}${topic.slice(1)}`);
    const files = ruleFilesOf(topic);
    for (const rule of sorted) {
      const file = files.get(rule.kind);
      if (file) sections.push(describeRule(rule, `${topic}/${file}`), await renderSample(rule, samples));
    }
  }
  return `${sections.join("\n\n")}\n`;
}

function listTopics(): string[] {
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

function describeRule({ kind, summary, severities, needs, basis }: AnyRule, file: string): string {
  const bases = typeof basis === "string" ? basis : "observed or inferred";
  const facts = `Severity: ${listAlternatives(severities)}. Input: ${needs.join(", ")}. Basis: ${bases}.`;
  return `### \`${kind}\`\n<!-- ${file} -->\n\n${summary}\n\n${facts}`;
}

/** Returns "error, warning or note". British English has no comma before the "or". */
function listAlternatives(words: readonly string[]): string {
  return new Intl.ListFormat("en-GB", { type: "disjunction" }).format(words);
}

async function renderSample({ kind }: AnyRule, samples: ReadonlyMap<string, Sample>): Promise<string> {
  const sample = samples.get(kind);
  if (!sample) throw new Error(`${kind} has no test case`);
  const diagnosis = await diagnoseFiles(sample.files);
  const finding = diagnosis.findings.find((found) => found.kind === kind);
  if (!finding) throw new Error(`${kind} is not reported if ${sample.name}`);
  const quotes = finding.evidence.map((evidence) => quoteInput(evidence, sample.files));
  const lines = [...new Set(quotes)];
  const { what } = describeFinding(finding, diagnoseMessagesOf("en"), diagnosis);
  return `In this example, ${sample.name}:\n\n\`\`\`text\n${lines.join("\n")}\n\`\`\`\n\n> ${what}`;
}

/** The time, id, level and thread before each message of a server's log. */
const logPrefix = /^.*\[myid:\d*\] - .*?@\d+\] - /;

function quoteInput({ file, line, text }: Evidence, files: Files): string {
  const isBinaryOrEmpty = text === "";
  if (isBinaryOrEmpty) return file;
  const [quoted = "", next = ""] = String(files[file])
    .split(/\r?\n/)
    .slice(line - 1);
  const exception = /^[\w.]+(?:Exception|Error)\b/.test(next) ? `\n  ${next}` : "";
  return `${file}: ${quoted.replace(logPrefix, "").trim()}${exception}`;
}
