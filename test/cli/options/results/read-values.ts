/** The values that table.txt can name. */
import { gunzipSync } from "node:zlib";
import manifest from "../../../../package.json" with { type: "json" };
import type { Run } from "./run-line.ts";

/** Short names for JSON paths. The first path that the output has is used. */
const paths: Readonly<Record<string, readonly string[]>> = {
  winner: ["result.leader", "answer.leader", "rows.leader", "winners"],
  "final states": ["result.servers.state"],
  sids: ["cluster.servers.sid"],
  zxids: ["cluster.servers.zxid"],
  epochs: ["cluster.servers.epoch"],
  roles: ["cluster.servers.role"],
  elections: ["number", "elections"],
  "page language": ["language"],
  findings: ["findings.kind"],
  "changed winner": ["whatIf.after.leader"],
  "changed states": ["whatIf.after.servers.state"],
};

const readers: Readonly<Record<string, (run: Run) => unknown>> = {
  exit: ({ code }) => code,
  // The first option that each line of standard error names.
  refused: ({ err }) => findAll(err, /^.*?(--[a-z-]+)/gm),
  noted: ({ err }) => findAll(err, /^zk-elect: .*?(--[a-z-]+)/gm),
  "has notes": ({ err }) => err !== "",

  format: ({ text }) => formats.find(([, pattern]) => pattern.test(text))?.[0],
  language: ({ text, err }) => findLanguage(text + err),
  ascii: ({ text }) => /^\p{ASCII}+$/u.test(text),
  colour: ({ text }) => text.includes("\u001b["),
  paged: ({ isPaged }) => isPaged,
  written: ({ written }) => written,
  printed: ({ out }) => out.trim() || [],
  usage: ({ out }) => findAll(out, /^Usage: zk-elect (\w+)/g),
  "is version": ({ out }) => out === `${manifest.version}\n`,
  lines: ({ text }) => text.split("\n").length - 1,

  steps: ({ text }) => (follow(text, "cluster.steps") ?? follow(text, "parts.step.action"))?.map(formatStep).join(", "),
  "fact sids": ({ text }) => distinct(follow(text, "parts.facts.sid")).sort(),
  "fact rounds": ({ text }) => distinct(follow(text, "parts.facts.round")).sort(),
  "right choices": ({ text }) => JSON.parse(text).questions.map(findRightChoice),
  "question count": ({ text }) => JSON.parse(text).questions.length,
  fields: ({ text }) => Object.keys(JSON.parse(text)).sort(),

  // What a table or an explanation shows.
  "shown rounds": ({ text }) => distinct(findAll(text, /^ *round (\d+) /gim)),
  "shown servers": ({ text }) => distinct(findAll(text, /^│ S(\d+) /gm)).sort(),
  "shown phases": ({ text }) => findAll(text, /^(Discovery|Synchronization) /gm),
  losers: ({ text }) => findAll(text, /^ {2}S(\d+) {2}/gm),
  started: ({ text }) => distinct(findAll(text, /\bS(\d+) starts/g)),
  "played rows": ({ text }) => findAll(text, /Row (\d+) of/g),
  "shows Java": ({ text }) => text.includes("totalOrderPredicate"),
  "slide command": ({ text }) => findAll(text, />[^<]*zk-elect (simulate[^<]*)</g),
  "first rounds": ({ text }) => findAll(text, /^ *(round 1) /gm).length,
  candidates: ({ text }) => distinct(findAll(text, /\((\d+), /g)).sort(),
  "first arrows": ({ text }) => /(?:^ *s\d+ ?-.*\n)+/m.exec(text)?.[0].match(/\n/g)?.length,
  "csv servers": ({ text }) => readCsvColumn(text, "server").sort(),
  "csv vote rounds": ({ text }) => readCsvColumn(text.replace(/^.*,decide,.*\r\n/gm, ""), "round").sort(),
  "csv modes": ({ text }) => readCsvColumn(text, "mode"),
  annotations: ({ text }) => distinct(findAll(text, /^::(\w+) /gm)),
  hours: ({ text }) => distinct(findAll(text.replace(/\s+/g, " "), /(\d+ (?:h|小时) \d+ (?:min|分))/g)),

  // What `status` did.
  sleeps: ({ connections }) => connections.sleepsMs,
  timeout: ({ connections }) => connections.client?.timeoutMs,
  tls: ({ connections }) => distinct(connections.requests.map(({ tls }) => tls)),
  // Each fake PEM file begins with its name.
  pem: ({ connections }) =>
    Object.entries(connections.client?.pem ?? {}).map(([use, text]) => `${use}=${text.split(" ")[0]}`),
};

/** A name that is not defined above is a JSON path. A list becomes words, and a missing or empty value "none". */
export function readValue(name: string, run: Run): string {
  const reader = readers[name];
  const value = reader ? reader(run) : (paths[name] ?? [name]).map((path) => follow(run.text, path)).find(Boolean);
  const words = value === undefined ? [] : [value].flat().map(String);
  return words.length === 0 ? "none" : words.join(" ");
}

/** A number selects an item of a list, and a name is looked up in every item. Undefined if nothing is found. */
function follow(text: string, path: string): unknown[] | undefined {
  let values = [parseOutput(text)].flat();
  for (const key of path.split(".")) {
    const found = /^\d+$/.test(key) ? [values[Number(key)]] : values.map((value) => value?.[key]);
    values = found.flat().filter((value) => value !== undefined);
  }
  return values.length > 0 ? values : undefined;
}

/** A trace becomes its header with `events` and `result`. A page becomes its data, with the scenario as `cluster`. */
function parseOutput(text: string) {
  const [, packed, data] = /<script type="application\/json" id="data"( data-packed)?>(.*?)<\/script>/.exec(text) ?? [];
  if (data !== undefined) {
    const page = JSON.parse(packed ? gunzipSync(Buffer.from(data, "base64")).toString() : data);
    return { ...page, cluster: page.description };
  }
  if (!text.startsWith('{"type":"trace"')) return JSON.parse(text);
  const [header, ...events] = text
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line));
  return { ...header, events, result: events.at(-1) };
}

/** For example, `fail 3 5`, `partition 1 2/3` or `restart 3 members 1 2 3`. */
function formatStep(step: object): string {
  const fields = Object.entries(step).map(([name, value]) => {
    if (value === true) return name;
    return `${name} ${name === "partition" ? value.join("/") : value}`;
  });
  return fields.join(" ").replaceAll(",", " ");
}

function findRightChoice({ answer, choices }: { answer: string; choices: { key: string; text: string }[] }) {
  return choices.find(({ key }) => key === answer)?.text;
}

/** The first match counts. */
const formats: readonly (readonly [string, RegExp])[] = [
  ["html", /^<!doctype html>/],
  ["svg", /^(?:<\?xml.*\n)?<svg/],
  ["mermaid", /^sequenceDiagram/],
  ["ndjson", /^\{"/],
  ["json object", /^\{\n/],
  ["json array", /^\[\n/],
  ["csv", /^[\w,]+\r\n/],
  ["github", /^::/],
  ["yaml", /^servers:/m],
  ["markdown", /^(?:#+ \S|\| ?:?--|\*\*|- )/m],
  ["text", /\S/],
];

/** English output can quote a Chinese term, but has no Chinese punctuation. */
function findLanguage(text: string): string {
  if (!/[，。：；（]/.test(text)) return "en";
  return /[選個為伺數]/.test(text) ? "zh-TW" : "zh-CN";
}

function readCsvColumn(text: string, name: string): string[] {
  const [heading = [], ...rows] = text.split("\r\n").map((line) => line.split(","));
  return distinct(rows.flatMap((row) => row[heading.indexOf(name)] || []));
}

function findAll(text: string, pattern: RegExp): string[] {
  return Array.from(text.matchAll(pattern), ([, found = ""]) => found);
}

function distinct<T>(items: readonly T[] = []): T[] {
  return [...new Set(items)];
}
