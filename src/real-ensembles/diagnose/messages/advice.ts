/** The text of a fix. What depends on the rest of the report stays data until `report/check-fix.ts` has read it. */

export type Advice = Part | { readonly parts: readonly Advice[] };

export type Part = string | Step | Setting | Command | { readonly numberedLine: number };

export type Step =
  | {
      readonly action: "start";
      readonly target: readonly number[];
      readonly text: string;
      /** Replaces `text` if the servers `up` already run. */
      readonly ifRunning: (up: readonly number[], down: readonly number[]) => string;
      /** Replaces `text` if the report has a start order. */
      readonly ifOrdered: string;
    }
  | {
      /** A start whose wording is fixed. */
      readonly action: "launch";
      /** Empty if the ids are unknown. "all" is for a procedure that has stopped every server, and has its own order. */
      readonly target: readonly number[] | "all";
      readonly text: string;
    }
  | {
      readonly action: "restart" | "stop";
      /** Empty if the ids are unknown. "each" is a rolling change, and "all" is an announced outage. */
      readonly target: readonly number[] | "each" | "all";
      readonly text: string;
      /** The report explains how to wait between two servers. */
      readonly isRolling?: true;
      /** A missing server can rejoin only after this step. So nobody must wait for it, or try to bring it back first. */
      readonly precedesRejoin?: true;
    };

interface Setting {
  readonly key: string;
  readonly value: string | number | boolean | undefined;
}

/** A key of zoo.cfg that the user should change. For a container, the fix names the image's variable. */
export function setting(key: string, value?: Setting["value"]): Setting {
  return { key, value };
}

interface Command {
  readonly command: string;
}

/** A command that the user may copy. It is never wrapped. */
export function command(text: string): Command {
  return { command: text };
}

/** Use this tag for every template that contains a step, a setting or a command. */
export function advice(texts: TemplateStringsArray, ...values: readonly (Advice | number | undefined)[]): Advice {
  const parts = texts.flatMap((text, index) => {
    const value = values[index] ?? "";
    return [text, typeof value === "number" ? String(value) : value];
  });
  return { parts };
}

/** Numbers the steps, one per line, and skips empty ones. The list may follow a sentence. */
export function numberSteps(steps: readonly Advice[]): Advice {
  return { parts: steps.filter((step) => step !== "").flatMap((step, index) => [{ numberedLine: index + 1 }, step]) };
}

export function joinAdvice(items: readonly Advice[], separator: string): Advice {
  return { parts: items.flatMap((item, index) => (index === 0 ? [item] : [separator, item])) };
}

function partsOf(fix: Advice): Part[] {
  return typeof fix === "object" && "parts" in fix ? fix.parts.flatMap(partsOf) : [fix];
}

/** A launch does not count: it is often only one of the alternatives in a fix. */
export function hasSteps(fix: Advice): boolean {
  const parts = partsOf(fix).filter((part) => typeof part === "object");
  return parts.some((part) => "numberedLine" in part || ("action" in part && part.action !== "launch"));
}

export function settingsOf(fix: Advice): string[] {
  return partsOf(fix).flatMap((part) => (typeof part === "object" && "key" in part ? [part.key] : []));
}

export function commandsOf(fix: Advice): string[] {
  return partsOf(fix).flatMap((part) => (typeof part === "object" && "command" in part ? [part.command] : []));
}

export interface FixLine {
  /** The number of the line in a list of steps. */
  readonly step?: number;
  text: string;
  /** The starts and stops that the line orders. */
  readonly orders: Step[];
  readonly hasCaution?: true;
}

interface Deployment {
  readonly hasStartOrder?: boolean;
  readonly running: readonly number[];
  /** The image's variable for each setting. */
  readonly variables?: Readonly<Record<string, string>> | undefined;
}

/** The first line is empty if the fix begins with numbered steps. */
export function layOutAdvice(fix: Advice, { running, hasStartOrder, variables = {} }: Deployment): FixLine[] {
  let line: FixLine = { text: "", orders: [] };
  const lines = [line];
  const startLine = (next: Omit<FixLine, "orders">) => {
    line = { ...next, orders: [] };
    lines.push(line);
  };
  for (const part of partsOf(fix)) {
    if (typeof part === "string") {
      const [end, ...following] = part.split("\n");
      line.text += end;
      for (const text of following) startLine({ text });
    } else if ("numberedLine" in part) startLine({ step: part.numberedLine, text: "" });
    else if ("command" in part) line.text += part.command;
    else if ("key" in part) line.text += wordSetting(part, variables[part.key]);
    else if (hasStartOrder && part.action === "start") {
      line.text += part.ifOrdered;
      // The order decides which servers start, so the step restarts none of its own.
      line.orders.push({ ...part, target: [] });
    } else {
      line.text += wordStep(part, running);
      line.orders.push(part);
    }
  }
  return lines;
}

export function joinLines(lines: readonly FixLine[]): string {
  return lines.map(({ step, text }) => (step === undefined ? text : `${step}. ${text}`)).join("\n");
}

/** For advice that does not depend on the servers. */
export function wordAdvice(text: Advice): string {
  return joinLines(layOutAdvice(text, { running: [] }));
}

/** As in "ZOO_INIT_LIMIT=10" and "initLimit (ZOO_INIT_LIMIT)". */
function wordSetting({ key, value }: Setting, variable: string | undefined): string {
  if (value !== undefined) return `${variable ?? key}=${value}`;
  // "ZOO_CFG_EXTRA=key" makes sense only with a value.
  return variable === undefined || variable.includes("=") ? key : `${key} (${variable})`;
}

function wordStep(step: Step, running: readonly number[]): string {
  if (step.action !== "start") return step.text;
  const up = step.target.filter((sid) => running.includes(sid));
  const down = step.target.filter((sid) => !running.includes(sid));
  return up.length === 0 ? step.text : step.ifRunning(up, down);
}
