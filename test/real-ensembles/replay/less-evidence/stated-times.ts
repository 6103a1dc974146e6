/** Reads the times and states that an answer gives, and looks them up in the raw lines. It shares no code with the program. */
import { serverOf } from "../../logs/support/all-recordings.ts";
import type { Logs } from "../support/trace-logs.ts";

/** Two servers may log one event this far apart. */
const slackMs = 500;

/** Times of day, in ms. */
interface Period {
  readonly from: number;
  readonly to: number;
}

export interface Statement extends Period {
  readonly sid: number;
  readonly verb: "is" | "becomes" | "is heard as";
  /** ZooKeeper's name for it, or DOWN. */
  readonly state: string;
  readonly text: string;
}

/** A state began at some time in the period. Only a stop can have a period longer than 0 ms. */
interface Change extends Period {
  readonly state: string;
}

interface Line {
  readonly sid: number;
  readonly ms: number;
  readonly text: string;
}

function parseClock(text: string): number {
  const [, hours, minutes, seconds, ms = 0] = /(\d\d):(\d\d):(\d\d)(?:[,.](\d{3}))?/.exec(text) ?? [];
  return ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1000 + Number(ms);
}

function readLines(logs: Logs): Line[] {
  const lines = Object.entries(logs).flatMap(([file, log]) =>
    log
      .split("\n")
      .flatMap((text) => (/^\[?\d{4}-/.test(text) ? { sid: serverOf(file), ms: parseClock(text), text } : [])),
  );
  return lines.sort((a, b) => a.ms - b.ms);
}

/** What the whole logs of a recording show. */
export class WholeLogs {
  readonly #lines: readonly Line[];
  readonly #changes = new Map<number, Change[]>();

  constructor(logs: Logs) {
    this.#lines = readLines(logs);
    for (const sid of new Set(Object.keys(logs).map(serverOf))) this.#changes.set(sid, this.#findChanges(sid));
  }

  /** A statement about a server that has no log in the recording cannot be disproved. */
  disproves({ sid, verb, state, ...period }: Statement): boolean {
    const [from, to] = [period.from - slackMs, period.to + slackMs];
    if (verb === "is heard as") {
      const vote = new RegExp(`n\\.sid:${sid}, n\\.state:${state}|${state} \\(n\\.state\\), ${sid} \\(n\\.sid\\)`);
      return !this.#lines.some(({ ms, text }) => from <= ms && ms <= to && vote.test(text));
    }
    const changes = this.#changes.get(sid);
    if (!changes?.some((change) => change.state !== "DOWN")) return false;
    return !changes.some((change, index) => {
      const until = verb === "becomes" ? change.to : (changes[index + 1]?.to ?? Number.POSITIVE_INFINITY);
      return change.state === state && change.from <= to && from <= until;
    });
  }

  #findChanges(sid: number): Change[] {
    const changes: Change[] = [{ state: "DOWN", from: 0, to: 0 }];
    let lastMs = 0;
    for (const { ms, text } of this.#lines.filter((line) => line.sid === sid)) {
      const isStart = /Reading configuration from: \S+\.cfg\b(?!\.)/.test(text);
      if (isStart && changes.at(-1)?.state !== "DOWN") changes.push(this.#findStop(sid, lastMs, ms));
      const isDown = changes.at(-1)?.state === "DOWN";
      const isLooking = text.includes("New election") || (isDown && text.includes("my state:LOOKING"));
      const state = isLooking
        ? "LOOKING"
        : /(?:INFO|[-\]:]) (LOOKING|FOLLOWING|LEADING|OBSERVING)(?: \(org\.|\s*$)/.exec(text)?.[1];
      if (state) changes.push({ state, from: ms, to: ms });
      lastMs = ms;
    }
    return [...changes, this.#findStop(sid, lastMs, Number.POSITIVE_INFINITY)];
  }

  /** The first connection that ends after a process's last line dates its stop. A new JVM logs after a second or so. */
  #findStop(sid: number, lastMs: number, startMs: number): Change {
    const broken = this.#lines.find(
      ({ ms, text }) => lastMs - 100 <= ms && ms < startMs && text.includes(`Connection broken for id ${sid},`),
    );
    if (broken) return { state: "DOWN", from: broken.ms, to: broken.ms };
    return { state: "DOWN", from: lastMs, to: Math.max(lastMs, startMs - 2000) };
  }
}

const servers = "S\\d+(?:(?:, | and | to |-)S\\d+)*";

function parseServers(text = ""): number[] {
  return Array.from(text.matchAll(/S(\d+)(?:(?:-| to )S(\d+))?/g)).flatMap(([, first, last = first]) =>
    Array.from({ length: Number(last) - Number(first) + 1 }, (_, index) => Number(first) + index),
  );
}

/** The first group names the servers. Without a `state`, the second group does. */
const sentenceForms: readonly [form: string, verb: Statement["verb"], state?: string][] = [
  [`^(${servers}) (?:is|are) (?:reported to be )?(LOOKING|FOLLOWING|LEADING|OBSERVING)`, "is"],
  [`^(${servers}) .*and (?:becomes?|goes|go) (LOOKING|FOLLOWING|LEADING|OBSERVING)`, "becomes"],
  [`^(${servers}) (?:votes? for|changes? (?:its|their) vote)`, "is", "LOOKING"],
  [`^(?:Leader )?(${servers}) (?:goes down|go down|exits?)\\b`, "becomes", "DOWN"],
  [`^(?:Leader )?(${servers}) (?:has|have) stopped by now`, "is", "DOWN"],
  [`^(?:A vote arrives|Votes arrive) from (${servers})`, "is heard as", "LOOKING"],
];

function parseSentences(text: string, period: Period): Statement[] {
  return text.split(/(?<=\.) /).flatMap((sentence) =>
    sentenceForms.flatMap(([form, verb, fixedState]) => {
      const [, sids, state = fixedState ?? ""] = new RegExp(form).exec(sentence) ?? [];
      return parseServers(sids).map((sid) => ({ sid, verb, state, ...period, text: sentence }));
    }),
  );
}

/** A label such as "09:17:40" stands for a whole second, and "+1.1 s" counts from some time within that second. */
export function readShortExplanation(text: string): Statement[] {
  let origin = Number.NaN;
  return text.split("\n").flatMap((line) => {
    const [, label = "", sentences = ""] = /^ {2}([\d+]\S*(?: \S+)*) {2,}(.*)/.exec(line) ?? [];
    if (/^\d\d:/.test(label)) {
      origin = parseClock(label);
      return parseSentences(sentences, { from: origin, to: parseClock(label.slice(-8)) + 1000 });
    }
    const unit = label.endsWith(" ms") ? 1 : 1000;
    const offsets = label.match(/[\d.]+/g)?.map((number) => Number(number) * unit) ?? [];
    return parseSentences(sentences, { from: origin + Math.min(...offsets), to: origin + Math.max(...offsets) + 1000 });
  });
}

/** Only the paragraph below each timestamp gives times. Its stops have none, so `readFacts` checks those. */
export function readFullExplanation(text: string): Statement[] {
  return Array.from(text.matchAll(/^(\d{4}-\S+ \S+).*\n {2}(.*)/gm)).flatMap(([, at = "", paragraph = ""]) =>
    paragraph.split(/(?<=\.) /).flatMap((sentence) => {
      const [, first = 0, last = first] = /(?:(\d+) to )?(\d+) ms (?:after|of) this part/.exec(sentence) ?? [];
      const period = {
        from: parseClock(at) + Number(first || (/in the first/.test(sentence) ? 0 : last)),
        to: parseClock(at) + Number(last),
      };
      return parseSentences(sentence, period).filter(({ state }) => state !== "DOWN");
    }),
  );
}

interface Fact {
  readonly kind: string;
  readonly sid: number;
  readonly t: number;
  readonly inferred?: true;
  readonly bound?: string;
}

export function readFacts(json: string): Statement[] {
  const parts: { at?: string; start: number; facts: Fact[] }[] = JSON.parse(json).parts;
  return parts.flatMap(({ at, start, facts }) =>
    facts.flatMap(({ kind, sid, t, inferred, bound }): Statement | [] => {
      if (at === undefined) return [];
      const ms = parseClock(at) + t - start;
      const common = { sid, from: ms, to: ms, text: `${kind} S${sid}` };
      if (kind === "crashed") return { ...common, verb: bound ? "is" : "becomes", state: "DOWN" };
      if (!["looking", "initial-vote", "vote-changed"].includes(kind)) return [];
      return { ...common, verb: inferred ? "is heard as" : "is", state: "LOOKING" };
    }),
  );
}

/** The rows that have a time, in Markdown. The legend names the servers whose cells are inferred. */
export function readTable(markdown: string): Statement[] {
  const inferred = parseServers(new RegExp(`Cells of (${servers}) are inferred`).exec(markdown)?.[1]);
  const [heading = [], ...rows] = markdown
    .split("\n")
    .filter((row) => row.startsWith("|"))
    .map((row) => row.split("|").map((cell) => cell.replace(/[*\\]/g, "").trim()));
  return rows.flatMap((cells) => {
    const [, label = ""] = cells;
    if (!/\d\d:\d\d:\d\d/.test(label)) return [];
    const common = { from: parseClock(label), to: parseClock(label) + 2000, text: cells.join(" ").trim() };
    const verb = label.startsWith("by ") ? "is" : "becomes";
    const stops = parseServers(/: (.*) stops?$/.exec(label)?.[1]).map(
      (sid): Statement => ({ ...common, sid, verb, state: "DOWN" }),
    );
    const states = cells.flatMap((cell, column) => {
      const state = /LOOKING|FOLLOWING|LEADING|OBSERVING/.exec(cell.replace(/^\(\d.*/, "LOOKING"))?.[0];
      const sids = parseServers(heading[column]).filter((sid) => !inferred.includes(sid));
      return state ? sids.map((sid): Statement => ({ ...common, sid, verb: "is", state })) : [];
    });
    return [...stops, ...states];
  });
}
