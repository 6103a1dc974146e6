import { escapeJsonForTerminal } from "../../errors/quote-value.ts";
import { hexZxid } from "../../zxid.ts";
import type { PhaseEvent, TraceEvent, TraceLine, Vote } from "./events.ts";
import type { AnyLine } from "./protocol-events.ts";

/** Encodes a trace line of any protocol as NDJSON, including the line break. */
export function encodeLine(line: TraceLine | AnyLine): string {
  const json = JSON.stringify(toJson(line));
  // The header and events from real logs can contain untrusted text, so escape their terminal control characters.
  return `${line.type === "trace" || "log" in line ? escapeJsonForTerminal(json) : json}\n`;
}

/** Converts a trace line of any protocol into plain JSON data, with zxids as `"0x…"`. */
export function toJson(line: TraceLine | AnyLine): object {
  // Converting the known fields of the most common events is twice as fast as searching them with `zxidsToHex`.
  const event = line as TraceEvent;
  switch (event.type) {
    case "vote":
      if (!isVote(event.vote)) break;
      return { ...event, vote: voteJson(event.vote), was: event.was && voteJson(event.was) };
    case "send":
    case "receive":
    case "tally":
    case "decide":
      if (!isVote(event.vote)) break;
      return { ...event, vote: voteJson(event.vote) };
    case "phase":
      return { ...event, detail: phaseJson(event.detail) };
    default:
  }
  return zxidsToHex(line) as object;
}

function isVote(vote: Vote | undefined): boolean {
  return typeof vote?.zxid === "bigint";
}

function phaseJson({ leader, epoch, zxid, mode, ...more }: PhaseEvent["detail"]): object {
  return { leader, epoch, zxid: zxid === undefined ? undefined : hexZxid(zxid), mode, ...(zxidsToHex(more) as object) };
}

/** A value without bigints is not copied. */
export function zxidsToHex(value: unknown): unknown {
  if (typeof value === "bigint") return hexZxid(value);
  if (!holdsBigint(value)) return value;
  if (Array.isArray(value)) return value.map(zxidsToHex);
  return Object.fromEntries(Object.entries(value as object).map(([key, part]) => [key, zxidsToHex(part)]));
}

function holdsBigint(value: unknown): boolean {
  if (typeof value !== "object") return typeof value === "bigint";
  if (Array.isArray(value)) return value.some(holdsBigint);
  for (const key in value) if (holdsBigint(value[key as keyof typeof value])) return true;
  return false;
}

export function voteJson({ leader, zxid, peerEpoch }: Vote) {
  return { leader, zxid: hexZxid(zxid), peerEpoch };
}

/** Encodes a command's result as indented JSON, with zxids as `"0x…"` and a final line break. */
export function encodeDocument(document: object): string {
  const replacer = (_: string, value: unknown) => (typeof value === "bigint" ? hexZxid(value) : value);
  return `${escapeJsonForTerminal(JSON.stringify(document, replacer, 2))}\n`;
}
