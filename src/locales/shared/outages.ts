import type { Outage } from "../../trace/trackers/outages.ts";
import { formatThousands } from "./numbers.ts";
import { extractNumbers } from "./steps.ts";

/** After how long a silent leader is given up: syncLimit ticks of tickTime ms. */
export interface SyncTimeout {
  readonly syncLimit: number;
  readonly tickTime: number;
}

/** How a language says what a time without service was spent on; each takes the ms, written as numbers are. */
export interface OutagePhaseMessages {
  readonly noticed: (ms: string, patience: string) => string;
  readonly tooFew: (ms: string) => string;
  readonly vain: (ms: string) => string;
  readonly votes: (ms: string) => string;
  readonly wait: (ms: string) => string;
  readonly serving: (ms: string, leader: number) => string;
}

/** Times without service that lasted until a step brought back what was missing. */
export interface RevivedOutages {
  /** The servers that it brought back; none where there were several such steps. */
  readonly sids: readonly number[];
  /** It was servers that came back each time, not the network. */
  readonly isServers: boolean;
  /** From then on, of each where all took the same, else of the longest; written as numbers are. "0": at once. */
  readonly ms: string;
  readonly times: number;
  readonly isEach: boolean;
}

/** Those that have a length, and those that have none. */
export function splitOutages(outages: readonly Outage[]) {
  return { timed: outages.filter(({ revival }) => !revival), revived: revivedIn(outages) };
}

function revivedIn(outages: readonly Outage[]): RevivedOutages | undefined {
  const all = outages.flatMap(({ revival }) => revival ?? []);
  const [first, second] = all;
  if (!first) return undefined;
  const broughtBack = all.map(({ action: { start, restart, resume } }) => extractNumbers(start ?? restart ?? resume));
  return {
    sids: second ? [] : broughtBack.flat(),
    isServers: broughtBack.every((sids) => sids.length > 0),
    ms: formatThousands(Math.max(...all.map(({ ms }) => ms))),
    times: all.length,
    isEach: all.every(({ ms }) => ms === first.ms),
  };
}

/** All times without service together. */
export interface OutageTotal {
  /** Of each where all took the same, else of all; written as numbers are. */
  readonly ms: string;
  readonly times: number;
  readonly isEach: boolean;
  /** One of them began before anything shows it: a leader had been silent for a while when its followers gave it up. */
  readonly isMore: boolean;
}

export function sumOutages(outages: readonly Outage[]): OutageTotal {
  const [first = 0, ...others] = outages.map(({ ms }) => ms);
  const isEach = others.every((ms) => ms === first);
  return {
    ms: formatThousands(isEach ? first : others.reduce((sum, ms) => sum + ms, first)),
    times: outages.length,
    isEach,
    isMore: outages.some(
      ({ reason, noticedMs }) => noticedMs === 0 && (reason === "leader-silent" || reason === "quorum-lost"),
    ),
  };
}

/** The parts that took any time, in their order. */
export function formatOutagePhases(
  outage: Outage,
  patience: SyncTimeout | undefined,
  words: OutagePhaseMessages,
): string[] {
  const limit = patience ? `syncLimit ${patience.syncLimit} × tickTime ${patience.tickTime}` : "";
  const parts: [number, (ms: string) => string][] = [
    [outage.noticedMs, (ms) => words.noticed(ms, limit)],
    [outage.tooFewMs, words.tooFew],
    [outage.vainMs, words.vain],
    [outage.votesMs, words.votes],
    [outage.waitMs, words.wait],
    [outage.servingMs, (ms) => words.serving(ms, outage.leader)],
  ];
  return parts.flatMap(([ms, text]) => (ms > 0 ? [text(formatThousands(ms))] : []));
}
