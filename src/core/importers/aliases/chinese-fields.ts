/** The fields inside a server are translated by `matchColumnName` instead. */

import { isMapping } from "../../formats/object-type-guards.ts";
import { parseStepFlag, stepFlags } from "../../scenario/flags/parse-flags.ts";
import type { Data, Description } from "../../scenario/model/description.ts";
import { listStepFields, listStepWordsInFiles, stepsWithWords } from "../../text/step-words.ts";

const names: Readonly<Record<string, string>> = {
  title: "标题 標題",
  servers: "服务器 伺服器 服务器列表 节点 節點 节点列表",
  epoch: "纪元 紀元",
  leader: "领导者 領導者 主节点 主節點",
  steps: "步骤 步驟",
  wait: "等待",
  network: "网络 網路",
  latency: "延迟 延遲",
  loss: "丢包率 丟包率",
  expect: "预期 預期",
};

function mapAliases(fields: readonly string[], aliasesOf: (field: string) => string[]): Map<string, string> {
  return new Map(fields.flatMap((field) => aliasesOf(field).map((alias) => [alias, field] as const)));
}

const fieldByAlias = mapAliases([...Object.keys(names), ...stepsWithWords], chineseNamesOf);
const stepByAlias = mapAliases(stepsWithWords, listStepWordsInFiles);

export const chineseFieldNames: readonly string[] = [...fieldByAlias.keys()];

export function chineseNamesOf(field: string): string[] {
  return names[field]?.split(" ") ?? listStepFields(field);
}

/** Only under `steps`, because elsewhere a word such as `down` has another meaning. */
function translateStepName(name: string): string {
  return stepByAlias.get(name) ?? translateName(name);
}

function translateName(name: string): string {
  return fieldByAlias.get(name) ?? name;
}

/** Only at the top level, because a `start` step has a field `failed` of its own. */
const topLevelNames: readonly (readonly [name: RegExp, field: string])[] = [
  [/^(?:failed|crash|crashed)(?:_?(?:servers|nodes|sids))?$/i, "fail"],
  [/^已?(?:宕机|當機|故障|崩溃|崩潰|失效|挂掉|掛掉)的?(?:服务器|伺服器|节点|節點)?$/, "fail"],
  [/^(?:nodes|(?:服务器|伺服器|节点|節點)[数數]量?)$/, "servers"],
  [/^(?:current_?leader|[当當]前(?:领导者|領導者|leader))$/i, "leader"],
];

export function isTitleAlias(name: string): boolean {
  return /^(?:name|名称|名稱)$/.test(name);
}

export function translateTopLevelName(name: string, value?: unknown): string {
  // `failures: 2` could be a count, and a list of names is not a title.
  if (name === "failures" && Array.isArray(value)) return "fail";
  if (isTitleAlias(name) && typeof value === "string") return "title";
  return topLevelNames.find(([pattern]) => pattern.test(name))?.[1] ?? translateName(name);
}

/** Error messages still show the names that the user wrote. */
export function translateChineseFields(description: Description): Description {
  const { data: written } = description;
  if (!isMapping(written)) return description;
  const data = translateKeys(written, translateTopLevelName);
  const { steps } = data;
  const list = isMapping(steps) ? [steps] : steps;
  if (Array.isArray(list))
    data["steps"] = list.map((step) =>
      isMapping(step) ? translateKeys(step, translateStepName) : translateStepString(step),
    );
  for (const field of ["expect", "network"]) {
    const value = data[field];
    if (isMapping(value)) data[field] = translateKeys(value);
  }
  return {
    ...description,
    data,
    place: (path, key) => {
      let at: unknown = written;
      const nameIn = (part: string | number) => {
        if (!isMapping(at) || typeof part !== "string") return part;
        return findOriginalKey(at, part, at === written ? translateTopLevelName : translateStepName);
      };
      const parts = path.map((part) => {
        const name = nameIn(part);
        at = isMapping(at) || Array.isArray(at) ? (at as Record<string | number, unknown>)[name] : undefined;
        return name;
      });
      return description.place(parts, key === undefined ? undefined : String(nameIn(key)));
    },
  };
}

/** `宕机 3,5` and `crash 3,5` become `fail 3,5`. */
function translateStepString(step: unknown): unknown {
  if (typeof step !== "string") return step;
  const [, english = "", value = ""] = /^\s*([a-z-]+)\s(.*)/.exec(step) ?? [];
  const flag = stepFlags.find((name) => name === stepByAlias.get(english));
  // An error must quote a line such as "down to two servers" as it was written.
  if (flag) return parseStepFlag(flag, value) ? `${flag} ${value}` : step;
  return step.replace(/^\s*\p{Script=Han}+/u, (word) => translateStepName(word.trim()));
}

function translateKeys(object: Data, translate: typeof translateTopLevelName = translateName): Record<string, unknown> {
  const taken = new Set(Object.keys(object));
  return Object.fromEntries(
    Object.entries(object).map(([name, value]) => {
      const other = translate(name, value);
      // If the field is also given under another name, keep this name, so that validation reports it.
      const key = taken.has(other) ? name : other;
      taken.add(key);
      return [key, value];
    }),
  );
}

function findOriginalKey(object: Data, name: string, translate: typeof translateTopLevelName): string {
  if (Object.hasOwn(object, name)) return name;
  return Object.keys(object).find((key) => translate(key, object[key]) === name) ?? name;
}
