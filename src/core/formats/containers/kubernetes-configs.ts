/** Finds zoo.cfg lines in the values of ConfigMaps, and in start commands. */

import { splitLines } from "../../text/line-and-column.ts";
import { type Property, readProperties } from "../java-properties.ts";
import { fieldsOf, listOf, textOf } from "../object-type-guards.ts";
import { buildContainerServer, type ContainerSetting } from "./entrypoint.ts";
import { hasPlaceholder, Variables } from "./env-variables.ts";
import type { KubernetesObject } from "./kubernetes.ts";
import { isServerLine } from "./server-line.ts";

export interface ManifestConfig {
  readonly object: KubernetesObject;
  /** The key of a file, and otherwise the object's name. */
  readonly name: string;
  /** Only a file has all settings. */
  readonly source: "file" | "script" | "variables";
  readonly settings: readonly ContainerSetting[];
  /** A script of the same pods writes server lines too, so the literal ones may be only defaults. */
  readonly isRewritten?: boolean;
}

interface Value {
  readonly path: readonly (string | number)[];
  readonly text: string;
}

export function holdsFiles({ kind }: Pick<KubernetesObject, "kind">): boolean {
  return kind === "ConfigMap" || kind === "Secret";
}

/** The values that may be a file or a script. */
export function listValues({ kind, fields }: KubernetesObject): Value[] {
  if (holdsFiles({ kind })) {
    const field = kind === "Secret" ? "stringData" : "data";
    return Object.entries(fieldsOf(fields[field])).map(([key, text]) => ({ path: [field, key], text: textOf(text) }));
  }
  const pod = fieldsOf(fieldsOf(fieldsOf(fields["spec"])["template"])["spec"]);
  const values: Value[] = [];
  for (const group of ["initContainers", "containers"]) {
    for (const [index, container] of listOf(pod[group]).entries()) {
      for (const field of ["command", "args"]) {
        const path = ["spec", "template", "spec", group, index, field];
        values.push(
          ...listOf(fieldsOf(container)[field]).map((text, word) => ({ path: [...path, word], text: textOf(text) })),
        );
      }
    }
  }
  return values;
}

/** Other programs have a `dataDir` too. */
const zooKeeperSetting = /^[ \t]*(?:server\.\d+|clientPort|tickTime|initLimit|syncLimit|dynamicConfigFile)[ \t]*=/m;
const configName = /\.(?:cfg|conf|properties|dynamic(?:\.\w+)?)$/;

export function readConfigs(object: KubernetesObject): ManifestConfig[] {
  const values = listValues(object);
  const listVariable = values.find(({ path }) => /^ZOO(?:KEEPER)?_SERVERS$/.test(String(path.at(-1))));
  const configs = values
    .filter((value) => value !== listVariable && (zooKeeperSetting.test(value.text) || value.path.at(-1) === "zoo.cfg"))
    .map((value) => readValue(object, value));
  if (!listVariable) return configs;
  const all = values.map(
    ({ path, text }) => [String(path.at(-1)), { value: text, line: object.lineOf(path) }] as const,
  );
  const { settings } = buildContainerServer(object.name, undefined, new Variables(new Map(all), 1));
  return [...configs, { object, name: object.name, source: "variables", settings }];
}

function readValue(object: KubernetesObject, { path, text }: Value): ManifestConfig {
  const start = object.lineOf(path);
  const { lines, firstLine } = object.document;
  // Only after `|` does each line of the value have its own line in the manifest.
  const isBlock = /\s\|[-+\d]*\s*(?:#.*)?$/.test(lines[start - firstLine] ?? "");
  const rawLines = splitLines(text);
  const settings = readProperties(text, "java").map((property) => ({
    ...property,
    raw: rawLines[property.line - 1] ?? "",
    line: isBlock ? start + property.line : start,
  }));
  const name = String(path.at(-1));
  if (configName.test(name)) return { object, name, source: "file", settings };
  const literal = settings.filter(({ raw }) => /^\s*[a-z\d][\w.${}]*\s*=/.test(raw));
  return { object, name: object.name, source: "script", settings: arePlainLines(literal) ? literal : [] };
}

/** Quotes and redirections belong to the shell, and a repeated key means that the script chooses. */
function arePlainLines(settings: readonly Property[]): boolean {
  const own = settings.filter(({ raw = "" }) => zooKeeperSetting.test(raw));
  return new Set(own.map(({ key }) => key)).size === own.length && !own.some(({ value }) => /["'`>\s]/.test(value));
}

/** As in `echo "server.$i=…"` and `ZOO_SERVERS+=…`. */
const writesLine = /\bserver\.["']?[$%{](?:\S*|.*[)}`]["']?) ?=|[\s"']server\.\d+=.*>|\bZOO(?:KEEPER)?_SERVERS\+?=/;
/** Many scripts only look up a line, replace their own address, or pass the variable on. */
const keepsMembers = /^\s*#|\b(?:sed|grep)\b|[^;]0\.0\.0\.0|(ZOO\w*_SERVERS)="?\$\{?\1(?:\/|\}?"?(?:;\s|$))/;

export function writesServerLines(object: KubernetesObject): boolean {
  const lines = listValues(object).flatMap(({ text }) => splitLines(text));
  return lines.some((line) => writesLine.test(line) && !keepsMembers.test(line));
}

/** Leaves out all server lines if one has a placeholder, because a part of a list would mislead. */
export function withoutPlaceholders(settings: readonly Property[]): Property[] {
  const isOpen = ({ key, value }: Property) => hasPlaceholder(key + value);
  const isListOpen = settings.filter(isServerLine).some(isOpen);
  return settings.filter((setting) => !isOpen(setting) && !(isListOpen && isServerLine(setting)));
}
