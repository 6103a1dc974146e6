import { hexZxid } from "../../zxid.ts";
import type { AnyLine } from "../format/protocol-events.ts";

/** The part of a valibot schema that lists the known fields. Without `entries`, every field counts. */
export interface Shape {
  readonly type: string;
  readonly entries?: Readonly<Record<string, Shape>>;
  readonly item?: Shape;
  /** The schema inside `optional` or `nullable`. */
  readonly wrapped?: Shape;
}

/**
 * Returns a number for the known fields of a line. It is equal for a line and its parsed JSON, in any order of fields,
 * and for a result with and without its count.
 */
export function fingerprint(line: AnyLine, shape: Shape | undefined): number {
  const { t, sid, from, to } = line as { t: number; sid?: unknown; from?: unknown; to?: unknown };
  switch (line.type) {
    case "result":
      return hash({ ...line, events: undefined }, shape, 0);
    case "send":
      return hashMessage(t, sid, to);
    case "receive":
      return hashMessage(t, from, sid);
    case "message":
      return hashMessage(t, from, to);
    default:
      return hash(line, shape, 0);
  }
}

/** Nine of ten lines are messages, and other events show what they carried. So their time and their ends are enough. */
function hashMessage(t: number, sender: unknown, receiver: unknown): number {
  return mix(mix(mix(0, t), Number(sender)), Number(receiver));
}

function hash(value: unknown, shape: Shape | undefined, seed: number): number {
  if (typeof value === "bigint") return hashText(hexZxid(value), seed);
  if (typeof value !== "object" || value === null) return hashText(String(value), seed);
  if (shape?.wrapped) return hash(value, shape.wrapped, seed);
  if (Array.isArray(value)) return value.reduce((sum: number, item) => hash(item, shape?.item, sum), seed);
  const known = shape?.entries;
  let sum = seed;
  for (const key in known ?? value) {
    const part = value[key as keyof typeof value];
    if (part !== undefined) sum ^= hash(part, known?.[key], hashText(key, seed));
  }
  return sum;
}

function hashText(text: string, seed: number): number {
  let sum = seed;
  for (let at = 0; at < text.length; at++) sum = mix(sum, text.charCodeAt(at));
  return sum;
}

/** Multiplying by an odd number and shifting lose no bit, so a change of `value` always changes the result. */
function mix(sum: number, value: number): number {
  const product = Math.imul(sum ^ value, 0x9e3779b1) + 1;
  return product ^ (product >>> 15);
}
