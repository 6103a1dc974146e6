/** Logback's JsonEncoder writes a message as a template with arguments, and an exception as nested objects. */

/** Finds the lines whose message is not in the raw text. It has no closing quote, which a wrapper would escape. */
export const templateKeyword = '"arguments';

type Fields = Readonly<Record<string, unknown>>;

const maxCauses = 20;

/** Gives a record a plain `message` and `throwable`. Any other object is returned as it is. */
export function formatLogbackRecord(record: Fields): Fields {
  const { message, formattedMessage, arguments: values, throwable } = record;
  if (formattedMessage === undefined && values === undefined && !hasClassName(throwable)) return record;
  return {
    ...record,
    message: formattedMessage ?? fillTemplate(message, values),
    arguments: undefined,
    throwable: hasClassName(throwable) ? formatThrowable(throwable) : throwable,
  };
}

function fillTemplate(template: unknown, values: unknown): unknown {
  if (typeof template !== "string" || !Array.isArray(values)) return template;
  let next = 0;
  return template.replace(/\{\}/g, (mark) => (next < values.length ? textOf(values[next++]) : mark));
}

function hasClassName(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && "className" in value;
}

function formatThrowable(throwable: Fields): string {
  const traces: string[] = [];
  for (let one: unknown = throwable; hasClassName(one) && traces.length < maxCauses; one = one["cause"]) {
    const { className, message, stepArray } = one;
    const heading = typeof message === "string" && message !== "null" ? `: ${message}` : "";
    const frames = Array.isArray(stepArray) ? stepArray.filter(hasClassName).map(formatFrame) : [];
    traces.push([textOf(className) + heading, ...frames].join("\n"));
  }
  return traces.join("\nCaused by: ");
}

function formatFrame({ className, methodName, fileName, lineNumber }: Fields): string {
  return `\tat ${textOf(className)}.${textOf(methodName)}(${textOf(fileName)}:${textOf(lineNumber)})`;
}

/** Logback writes only strings, numbers and null here. */
function textOf(value: unknown): string {
  return typeof value === "object" ? "null" : String(value);
}
