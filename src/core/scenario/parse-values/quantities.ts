import { parseCellValue } from "./cell-values.ts";

const fields = {
  sid: "leader from to via",
  ms: "for wait latency tickTime finalizeWait minNotificationInterval maxNotificationInterval",
  share: "loss",
  count: "seed initLimit syncLimit commitLogCount write n",
} as const;

type Kind = keyof typeof fields;

const timeUnits: readonly (readonly [unit: RegExp, ms: number])[] = [
  [/^(?:ms|milliseconds?|毫秒)$/i, 1],
  [/^(?:s|secs?|seconds?|秒)$/i, 1000],
  [/^(?:m|mins?|minutes?|分钟?)$/i, 60_000],
];

const readers: Readonly<Record<Kind, (text: string) => unknown>> = {
  sid: (text) => parseCellValue("sid", text),
  ms: (text) => {
    const [, number, name = ""] = /^(\d+(?:\.\d+)?)\s*(\D+)$/.exec(text.trim()) ?? [];
    const [, factor] = timeUnits.find(([unit]) => unit.test(name)) ?? [];
    return number === undefined || factor === undefined ? plainNumber(text) : Math.round(Number(number) * factor);
  },
  share: (text) => {
    const [, number] = /^(\d+(?:\.\d+)?)\s*%$/.exec(text.trim()) ?? [];
    // Round, so that 0.7% becomes 0.007 and not 0.006999….
    return number === undefined ? plainNumber(text) : Number((Number(number) / 100).toPrecision(12));
  },
  count: plainNumber,
};

function plainNumber(text: string): number | string {
  return /^\d{1,15}(?:\.\d+)?$/.test(text.trim()) ? Number(text) : text;
}

const kindsByField: ReadonlyMap<string, Kind> = new Map(
  (Object.keys(fields) as Kind[]).flatMap((kind) => fields[kind].split(" ").map((field) => [field, kind] as const)),
);

/** Parses `30s`, `10%` or `S3`, if the field takes that kind of value. Other text is returned unchanged. */
export function parseNumberWithUnit(field: string, text: string): unknown {
  const kind = kindsByField.get(field);
  return kind ? readers[kind](text) : text;
}
