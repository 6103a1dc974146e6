import { hexZxid } from "../../zxid.ts";
import { initialServerStates } from "../cluster/servers.ts";
import type { Header, ServerState } from "../format/events.ts";
import { type AnyLine, type AnyResult, isHeader, isResult, type RoleEvent } from "../format/protocol-events.ts";

/** Keeps one number for each line of a trace, to detect missing lines and to compare the trace with a run. */
export class LineRecord {
  /** The header has no fingerprint. */
  readonly fingerprints: number[] = [];
  /** How many lines of the file come before the first event. An indented header has many. */
  headerLines = 0;
  #result: AnyResult | undefined;
  #eventCount = 0;
  #states = new Map<number, ServerState>();
  #skipsState = false;

  /** @param line undefined for an event of unknown type, which is only counted */
  add(line: AnyLine | undefined, place: number): void {
    if (line && isHeader(line)) {
      this.#states = knownInitialStates(line);
      return;
    }
    if (this.#result) return;
    this.headerLines ||= place - 1;
    if (line) this.fingerprints.push(fingerprint(line));
    if (line && isResult(line)) this.#addResult(line);
    else this.#eventCount++;
    if (line?.type === "state") this.#changeState(line as RoleEvent);
  }

  get hasStatedCount(): boolean {
    return this.#result?.events === this.#eventCount;
  }

  /** Up to 3.1.0, a result has no count. Then only a change of state that is missing shows a gap. */
  get isVisiblyIncomplete(): boolean {
    if (!this.#result) return true;
    const { events } = this.#result;
    return events === undefined ? this.#skipsState : this.#eventCount < events;
  }

  #addResult(result: AnyResult): void {
    this.#result = result;
    for (const { sid, state } of result.servers) this.#changeState({ sid, from: state, to: state });
  }

  #changeState({ sid, from, to }: Pick<RoleEvent, "sid" | "from" | "to">): void {
    const previous = this.#states.get(sid);
    if (previous !== undefined && previous !== from) this.#skipsState = true;
    this.#states.set(sid, to);
  }
}

/** Other protocols may run an observer as an ordinary server, so its initial state is unknown. */
function knownInitialStates({ cluster }: Header): Map<number, ServerState> {
  return new Map([...initialServerStates(cluster)].filter(([, state]) => state !== "OBSERVING"));
}

/** Equal for a line and its parsed JSON, in any order of fields, and for a result with and without its count. */
export function fingerprint(line: AnyLine): number {
  if (isResult(line)) return hash({ ...line, events: undefined }, 0);
  if (line.type !== "send" && line.type !== "receive" && line.type !== "message") return hash(line, 0);
  // Nine of ten lines are messages, and other events show what they carried. So their time and their ends are enough.
  const { t, sid = 0, from = 0, to = 0 } = line as { t: number; sid?: number; from?: number; to?: number };
  return mix(mix(mix(mix(0, t), sid), from), to);
}

function hash(value: unknown, seed: number): number {
  if (typeof value === "bigint") return hashText(hexZxid(value), seed);
  if (typeof value !== "object" || value === null) return hashText(String(value), seed);
  if (Array.isArray(value)) return value.reduce((sum: number, item) => hash(item, sum), seed);
  let sum = seed;
  for (const key in value) {
    const part = value[key as keyof typeof value];
    if (part !== undefined) sum ^= hash(part, hashText(key, seed));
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
