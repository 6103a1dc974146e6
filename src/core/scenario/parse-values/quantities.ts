import { parseDuration, parseDurationRange, repeatUnit } from "../../text/durations.ts";
import { parseCellValue } from "./cell-values.ts";

const fields = {
  sid: "leader from to via",
  ms: `for wait tickTime finalizeWait minNotificationInterval maxNotificationInterval
    heartbeat sessionTimeout turnMs replicaLagMs pingTimeout joinTimeout interval timeout`,
  msOrRange: "latency electionTimeout",
  share: "loss",
  count: "seed initLimit syncLimit commitLogCount write n",
} as const;

type Kind = keyof typeof fields;

const readers: Readonly<Record<Kind, (text: string) => unknown>> = {
  sid: (text) => parseCellValue("sid", text),
  ms: (text) => parseDuration(text) ?? text,
  msOrRange: (text) => (repeatUnit(text) ? text : (parseDuration(text) ?? parseDurationRange(text) ?? text)),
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
  (Object.keys(fields) as Kind[]).flatMap((kind) => fields[kind].split(/\s+/).map((field) => [field, kind] as const)),
);

/** Parses `30s`, `10%` or `S3`, if the field takes that kind of value. Other text is returned unchanged. */
export function parseNumberWithUnit(field: string, text: string): unknown {
  const kind = kindsByField.get(field);
  return kind ? readers[kind](text) : text;
}
