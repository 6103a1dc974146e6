import { initialServerStates } from "../cluster/servers.ts";
import type { Header, ServerState } from "../format/events.ts";
import { type AnyLine, type AnyResult, isHeader, isResult, type RoleEvent } from "../format/protocol-events.ts";
import type { LineSchema } from "../format/schema.ts";
import { fingerprint, type Shape } from "./fingerprint.ts";

/** The first line of a trace from logs whose `traceLine` does not follow that of the line before it. */
interface Gap {
  readonly place: number;
  readonly expected: number;
  readonly found: number;
}

/** Keeps what shows whether a trace has exactly its events. Events and fields that we do not know do not count. */
export class LineRecord {
  /** For comparing a simulation's trace with a run. The header has no fingerprint. */
  readonly fingerprints: number[] = [];
  /** How many lines of the file come before the first event. An indented header has many. */
  headerLines = 0;
  /** The line of a simulation's result. */
  resultPlace = 0;
  gap: Gap | undefined;
  /** The lines of the trace's protocol. Set it before the first event. */
  schemas: ReadonlyMap<string, LineSchema> = new Map();
  #isFromLogs = false;
  #lastTraceLine = 1;
  #result: AnyResult | undefined;
  #eventCount = 0;
  #states = new Map<number, ServerState>();
  #skipsState = false;

  /** @param line may be an event of unknown type, whose fields are not validated */
  add(line: AnyLine, place: number): void {
    if (isHeader(line)) {
      this.#isFromLogs = line.source === "log";
      this.#states = knownInitialStates(line);
      return;
    }
    this.headerLines ||= place - 1;
    if (this.#isFromLogs) this.#followNumber(line, place);
    else if (this.schemas.has(line.type)) this.#addSimulated(line, place);
  }

  fingerprintOf(line: AnyLine): number {
    return fingerprint(line, this.schemas.get(line.type) as Shape | undefined);
  }

  get hasStatedCount(): boolean {
    return this.#result?.events === this.#eventCount;
  }

  /** How many more events the trace has than its result states. */
  get extraEvents(): number {
    return Math.max(0, this.#eventCount - (this.#result?.events ?? this.#eventCount));
  }

  /** Up to 3.1.0, a result has no count. Then only a change of state that is missing shows a gap. */
  get isVisiblyIncomplete(): boolean {
    if (!this.#result) return true;
    const { events } = this.#result;
    return events === undefined ? this.#skipsState : this.#eventCount < events;
  }

  /** Up to 3.2.0, lines have no number. An unknown event with the next number is a later release's; any other is the user's. */
  #followNumber(line: AnyLine, place: number): void {
    const { traceLine } = line as { readonly traceLine?: number };
    if (traceLine === undefined) return;
    const expected = this.#lastTraceLine + 1;
    if (traceLine === expected) this.#lastTraceLine = traceLine;
    else if (this.schemas.has(line.type)) this.gap ??= { place, expected, found: traceLine };
  }

  #addSimulated(line: AnyLine, place: number): void {
    this.fingerprints.push(this.fingerprintOf(line));
    if (isResult(line)) this.#addResult(line, place);
    else this.#eventCount++;
    if (line.type === "state") this.#changeState(line as RoleEvent);
  }

  #addResult(result: AnyResult, place: number): void {
    this.#result = result;
    this.resultPlace = place;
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
