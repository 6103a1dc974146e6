/**
 * Servers that are started from one installation write to one file. A line without an id then says nothing about its
 * author, although in any other file it is from the same server as the line above.
 */

import { sortUnique } from "../../../core/lists.ts";
import type { Line } from "../layout/known-layouts.ts";
import type { Entry, LogWarning } from "../records.ts";
import { outOfOrderMs } from "../server-states/timed-record.ts";
import { scriptLogName } from "../sid-from-name.ts";
import { findStatedSid } from "./line-author.ts";

export interface SeenLine {
  readonly number: number;
  /** The id that the line itself states. */
  readonly sid: number | undefined;
  readonly ms: number | undefined;
  readonly entry: Entry | undefined;
}

/** These mean something whichever server logged them. */
const kindsWithoutAuthor: ReadonlySet<Entry["kind"]> = new Set(["failure", "exit", "member", "interval"]);

/** The threads of one server can log this much out of order. */
const jitterMs = 100;

/** Watches the lines that have no container or heading, and notices when those of several servers are mixed. */
export class SharedFile {
  hasLastMessageId = false;
  /** zkServer.sh empties this file at each start, so it cannot have the logs of two servers one after the other. */
  readonly #isScriptOutput: boolean;
  readonly #sids = new Set<number>();
  /** The servers whose lines began since the time last went back. Logs that are only concatenated go back in time. */
  readonly #inSequence = new Set<number>();
  readonly #leaders = new Set<number>();
  #lastWithId: SeenLine | undefined;
  #lastMs = Number.NEGATIVE_INFINITY;
  /** The first line after `#lastWithId` at which the time goes back. */
  #stepBack: { readonly number: number; readonly ms: number } | undefined;
  #lastRole: string | undefined;
  #secondServerLine = Number.POSITIVE_INFINITY;
  #isShared = false;
  #hidesAuthors = false;
  #hidesRoles = false;

  constructor(file: string) {
    this.#isScriptOutput = /\bzookeeper\.out$/.test(file) || (scriptLogName.test(file) && file.endsWith(".out"));
  }

  get isShared(): boolean {
    return this.#isShared;
  }

  /** Undefined if the file is not shared, or if that has made no difference. */
  get warning(): Omit<LogWarning, "file"> | undefined {
    if (!this.#isShared) return undefined;
    const args = sortUnique([...this.#sids]);
    if (this.#hidesRoles) return { kind: "shared-file", args };
    if (this.#isScriptOutput) return { kind: "overwritten", args };
    return this.#hidesAuthors ? { kind: "mixed-lines", args } : undefined;
  }

  /** Notes a record without an id. Returns false if it is useless without one. */
  addAnonymous({ kind }: Entry): boolean {
    this.#hidesAuthors = true;
    this.#hidesRoles ||= kind === "state" || kind === "notification";
    return kindsWithoutAuthor.has(kind);
  }

  /** Whether other servers were writing to the file at this line. Later lines can still turn this to true. */
  covers(lineNumber: number): boolean {
    return this.#isShared && lineNumber >= this.#secondServerLine;
  }

  /** The id that the line states. In a shared file, a thread that only a leader has also shows the author. */
  findAuthor(line: Line): number | undefined {
    const stated = findStatedSid(line);
    if (stated !== undefined || !this.#isShared || !line.thread.startsWith("LearnerHandler-")) return stated;
    const [leader, ...others] = this.#leaders;
    return others.length === 0 ? leader : undefined;
  }

  add(line: SeenLine): void {
    const { sid, ms = this.#lastMs, entry } = line;
    if (ms < this.#lastMs - outOfOrderMs) this.#inSequence.clear();
    if (ms < this.#lastMs) this.#stepBack ??= { number: line.number, ms: this.#lastMs - ms };
    this.#lastMs = ms;
    this.hasLastMessageId = sid !== undefined;
    if (sid !== undefined && sid !== this.#lastWithId?.sid) this.#changeServer(sid, line);
    if (sid !== undefined) {
      this.#lastWithId = line;
      this.#stepBack = undefined;
    }
    if (entry?.kind === "state" || entry?.kind === "look" || entry?.kind === "start") this.#changeRole(sid, entry);
  }

  #changeServer(sid: number, { number, entry }: SeenLine): void {
    // A server that is started again with another id has the file to itself.
    const isStart = entry?.kind === "start";
    const previous = this.#lastWithId;
    if (previous && !isStart && (this.#isScriptOutput || this.#inSequence.has(sid))) this.#isShared = true;
    if (previous && this.#sids.size === 1) this.#secondServerLine = isStart ? number : this.#lineAfterBlock(previous);
    this.#sids.add(sid);
    this.#inSequence.add(sid);
  }

  /** In the output of zkServer.sh, each server writes at its own offset, so its block ends where older text remains. */
  #lineAfterBlock(lastWithId: SeenLine): number {
    const step = this.#isScriptOutput ? this.#stepBack : undefined;
    return step && step.ms > jitterMs ? step.number : lastWithId.number + 1;
  }

  #changeRole(sid: number | undefined, entry: Entry): void {
    const role = entry.kind === "state" && entry.state !== "LOOKING" ? entry.state : undefined;
    if (sid !== undefined && role === "LEADING") this.#leaders.add(sid);
    else if (sid !== undefined) this.#leaders.delete(sid);
    // One server is always LOOKING between two roles.
    const isOtherRole = role !== undefined && this.#lastRole !== undefined && role !== this.#lastRole;
    if (sid === undefined && isOtherRole && this.#inSequence.size > 1) this.#isShared = true;
    this.#lastRole = role;
  }
}
