import type { LogWarning } from "../../logs/model/record.ts";
import { formatZoneDifference } from "../shared/numbers.ts";
import { anyServer, plural, pluralForm, servers } from "./grammar.ts";

/** What a server voted or decided, or that it did neither. */
export type FormattedAction =
  | { readonly kind: "vote"; readonly vote: string; readonly election: number }
  | { readonly kind: "decide"; readonly state: string; readonly leader: number | null }
  | { readonly kind: "none" };

const more = (count: number) => (count > 1 ? ` (${count} times in this log)` : "");

/** They say how a log was read, and of nothing that is wrong with it. */
export const informationalWarningKinds: ReadonlySet<LogWarning["kind"]> = new Set([
  "guessed",
  "no-time",
  "repeated",
  "excerpt",
  "older-config",
]);

const warnings: Record<LogWarning["kind"], (...args: readonly (string | number)[]) => string> = {
  "half-line": (count) =>
    Number(count) > 1
      ? `lines that are cut off, ${count} in this log; where they go on, more can be told`
      : "half a line, which was not read; the log may have been cut, or still be written",
  "long-line": (count) => `a line of more than 64 KiB, of which only the beginning was read${more(Number(count))}`,
  "not-utf8": (count) => `not valid UTF-8; what is not stands as a question mark${more(Number(count))}`,
  "clock-backwards": (ms) => `the clock goes back by ${ms} ms here; the order of the lines is kept`,
  "no-server": (count) =>
    `which server wrote this log is not known, and ${plural(Number(count), "line")} of it are left out; name the file after the server, such as zookeeper-1.log`,
  "voted-server": (sid) => `taken for the log of S${sid}, whose vote it has first: a server hears its own at once`,
  "assumed-server": (sid, name) =>
    name === undefined
      ? `lines are taken for those of S${sid} by what stands above them alone`
      : `taken for S${sid} by its name alone (${name})`,
  "same-server": (sid, other) => `this log, too, says that it is from S${sid}, at the same time as ${other}`,
  "unknown-notification": (count) =>
    `a notification in a form that is not known, left out${more(Number(count))}; please report it`,
  guessed: (at) =>
    `an unknown layout; lines are found by ZooKeeper's own texts${at === undefined ? "" : `, and "${at}" is taken for the time`}`,
  "no-time": () => "no time in the lines; they are told in their order",
  repeated: () => "the log begins again here; what it repeats is told once",
  excerpt: () => "lines are left out of this log, as grep does it: what is not in it is taken for unknown",
  nothing: () => "nothing in it about elections",
  "broken-archive": () => "the compressed file is damaged or ends too early; what could be unpacked was read",
  "older-config": (count) =>
    Number(count) > 1
      ? `${count} configurations in it are taken for older ones than those beside it, and not read; name the archive to have them read`
      : "the configuration in it is taken for an older one than that beside it, and not read; name the archive to have it read",
};

/** Texts about logs, in English. The other languages have the same keys. */
export const en = {
  warning: ({ kind, args }: Pick<LogWarning, "kind" | "args">) =>
    `${informationalWarningKinds.has(kind) ? "note" : "warning"}: ${warnings[kind](...args)}`,
  skew: (sid: number, ms: number, other: number) => {
    const zones = formatZoneDifference(ms);
    const what =
      zones === undefined
        ? `the clock of S${sid} is ${Math.abs(ms)} ms ${ms > 0 ? "ahead of" : "behind"} that of S${other}`
        : `S${sid} writes times ${zones} ${ms > 0 ? "later" : "earlier"} than S${other}: another time zone, not a wrong clock`;
    return `note: ${what}; the logs are put in the order of cause and effect`;
  },
  inferred: (sids: readonly number[]) =>
    `note: members are those that the logs name: ${servers(sids)}; --config tells exactly`,
  /** Servers that nobody votes for, though votes for them are better. */
  weightless: (sids: readonly number[]) =>
    `note: nobody else votes for ${anyServer(sids)}, though a vote for ${pluralForm(sids, "it", "them")} was the better one: weight 0 in a zoo.cfg with groups; give it with --config, so that quorums are right`,
  /** Of which there is the same to say as of those that were named. */
  moreFiles: (count: number, text: string) => `${plural(count, "more file", "more files")}: ${text}`,
  configured: (file: string) => `note: members are those of ${file}`,
  /** @param folder undefined: they were named one by one */
  differ: (folder: string | undefined) =>
    `note: the configurations${folder === undefined ? "" : ` in ${folder}`} name different members; zk-elect diagnose tells how`,
  /** Servers without an ensemble, of which the ids may not be known, and a line that says so. */
  alone: (sids: readonly number[], place: string) => {
    const [first, second] = sids;
    const who =
      first === undefined ? "the server runs" : `${servers(sids)} ${second === undefined ? "runs" : "each run"}`;
    return `${who} stand-alone (${place}): no server.N lines in zoo.cfg, so no ensemble, and no election; write the same ones on every server`;
  },
  noElection: "note: these logs have no votes, and so no election to tell",
  diverged: (count: number) =>
    `note: ${plural(count, "line")} ${pluralForm(count, "says", "say")} something else than the protocol would do; --replay tells which`,
  picked: (shown: number, of: number) =>
    `note: ${shown} of ${plural(of, "election")}; --list names them, --all shows all`,
  /** Of the last election alone. */
  last: (of: number) =>
    `note: the last of ${of} elections; zk-elect trace … --list names them, and zk-elect trace … --election N | zk-elect explain tells another`,
  reading: (megabytes: number) => `reading: ${megabytes} MB`,

  columns: { number: "#", when: "when", looking: "LOOKING", outcome: "outcome", took: "took" },
  elected: (leader: number, supporters: readonly number[]) =>
    `S${leader} elected${supporters.length === 0 ? "" : `, counted ${servers(supporters)}`}`,
  joined: (sids: readonly number[], leader: number) =>
    `${servers(sids)} ${pluralForm(sids, "joins", "join")} leader S${leader}`,
  severalLead: (leaders: readonly number[]) => `${servers(leaders)} lead at the same time!`,
  handedOver: (leader: number) => `S${leader} takes over: the members changed`,
  unknownLeader: (sids: readonly number[]) =>
    `${servers(sids)} ${pluralForm(sids, "follows", "follow")} a leader that no log names`,
  none: "no leader",
  alike: (count: number) => `${new Intl.NumberFormat("en").format(count)} more like this`,
  goesOn: "still going on",
  between: ", ",
  why: (sids: readonly number[], because: string) => `${servers(sids)}${because && ` (${because})`}`,
  seconds: (text: string) => `${text} s`,

  agrees: (elections: number, notifications: number, votes: number, decisions: number) =>
    `The protocol agrees with the logs: ${plural(elections, "election")}, ${plural(notifications, "notification")} received, ${plural(votes, "vote")} cast and ${plural(decisions, "decision")} as they must be.`,
  disagrees: (count: number) => `The protocol disagrees with the logs in ${plural(count, "place")}:`,
  unknown: (count: number) =>
    `${plural(count, "place")} cannot be judged: the logs lack the votes that the server heard, or the members had changed by then and they do not tell which ones it knew.`,
  divergence: (sid: number, expected: FormattedAction, found: FormattedAction) =>
    `S${sid} ${act(found, "does")}; the protocol ${expected.kind === "none" ? "does not" : `expects it to ${act(expected, "to")}`}`,
  because: (line: string) => `last heard before: ${line}`,
};

function act(text: FormattedAction, form: "does" | "to"): string {
  const s = form === "does" ? "s" : "";
  switch (text.kind) {
    case "vote":
      return `vote${s} ${text.vote} in election epoch ${text.election}`;
    case "decide":
      return `become${s} ${text.state}${text.leader === null ? "" : `, leader S${text.leader}`}`;
    case "none":
      return form === "does" ? "goes on LOOKING" : "do nothing";
  }
}

/** What a language must provide. */
export type LogMessages = typeof en;
