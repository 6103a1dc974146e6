/** Generates damaged variants of recorded logs: missing lines or files, truncation, clock skew and concatenation. */
import * as fc from "fast-check";
import { seedOf } from "../../../support/property-runs.ts";
import { type Logs, logsOf, recordings } from "./recordings.ts";

const stamp = /(\d{4})-(\d\d)-(\d\d) (\d\d):(\d\d):(\d\d),(\d{3})/;

/** Shifts all timestamps in a log by `ms`. */
export function shiftTimestamps(text: string, ms: number): string {
  return text
    .split("\n")
    .map((line) =>
      line.replace(stamp, (_, year, month, day, hour, minute, second, part) => {
        const time = Date.UTC(+year, +month - 1, +day, +hour, +minute, +second, +part) + ms;
        return new Date(time).toISOString().replace("T", " ").replace(".", ",").slice(0, -1);
      }),
    )
    .join("\n");
}

function each(logs: Logs, change: (text: string, file: string) => string): Logs {
  return Object.fromEntries(Object.entries(logs).map(([file, text]) => [file, change(text, file)]));
}

/** Removes some of the election lines. `keeps` is the repeating pattern of lines to keep. */
function removeElectionLines(logs: Logs, keeps: readonly boolean[]): Logs {
  let at = 0;
  return each(logs, (text) =>
    text
      .split("\n")
      .filter(
        (line) => !/Notification: |LOOKING|New election|Peer state/.test(line) || keeps[at++ % keeps.length] !== false,
      )
      .join("\n"),
  );
}

function sliceLogs(logs: Logs, from: number, to: number): Logs {
  return each(logs, (text) => {
    const lines = text.split("\n");
    return lines.slice(Math.floor(lines.length * from), Math.ceil(lines.length * to)).join("\n");
  });
}

/** Appends the second recording to the files of the first, on a later day. */
function concatenateLogs(first: Logs, second: Logs): Logs {
  const files = new Set([...Object.keys(first), ...Object.keys(second)]);
  const day = 86_400_000;
  const dateOf = (logs: Logs) => Date.parse(String(/20\d\d-\d\d-\d\d/.exec(Object.values(logs).join(""))));
  const daysEarlierMs = dateOf(first) - dateOf(second);
  const shiftMs = daysEarlierMs > 0 ? daysEarlierMs + 2 * day : day;
  return Object.fromEntries(
    [...files].map((file) => [file, `${first[file] ?? ""}${shiftTimestamps(second[file] ?? "", shiftMs)}`]),
  );
}

export interface Variant {
  readonly what: string;
  readonly logs: Logs;
  /** True if every server's log is complete and its clock is correct. */
  readonly whole: boolean;
}

/** Returns true if the reference parser can read the recording: it has dates and the message format of 3.6 or later. */
const isPlain = (name: string): boolean =>
  Object.values(logsOf(name)).every((text) => /^.?20\d\d-/.test(text) && !text.includes(" (n.leader), "));

/** The recordings in which all servers agree on the membership and the ids throughout. */
export const consistentRecordings = recordings.filter(
  (name) =>
    ![
      "duplicate-myid",
      "members-disagree",
      "unlisted-follower",
      "3.8.0-reconfig-add-server",
      "swapped-ids",
      "started-twice",
      "removed-member",
      "left-behind",
      "with-promoted-observers",
      "with-reconfigured-members",
      "with-restarted-members",
    ].includes(name) && isPlain(name),
);

/** Recordings that can be concatenated: three servers, no clock skew, no observer and no rolled files. */
const concatenable = consistentRecordings.filter((name) => {
  const files = Object.keys(logsOf(name));
  return files.length === 3 && !/article|skewed|zones|id-not|wiped|restored|disk-full|between-epochs/.test(name);
});
const part = fc.double({ min: 0, max: 0.6, noNaN: true });

export function variantsOf(name: string): fc.Arbitrary<Variant> {
  const logs = logsOf(name);
  const damaged = [
    fc.array(fc.nat(9), { minLength: 20, maxLength: 60 }).map((dice) => ({
      what: `${name} with lines left out`,
      logs: removeElectionLines(
        logs,
        dice.map((die) => die > 0),
      ),
      whole: false,
    })),
    fc.nat(8).map((which) => {
      const left = Object.entries(logs).filter((_, at, all) => at !== which % all.length);
      return { what: `${name} without a log`, logs: Object.fromEntries(left), whole: false };
    }),
    fc.tuple(part, part).map(([begin, end]) => ({
      what: `${name} cut at both ends`,
      logs: sliceLogs(logs, begin, Math.max(1 - end, begin)),
      whole: false,
    })),
    fc.array(fc.integer({ min: -7_200_000, max: 7_200_000 }), { minLength: 9, maxLength: 9 }).map((shifts) => ({
      what: `${name} with clocks ${shifts}`,
      logs: each(logs, (text, file) => shiftTimestamps(text, shifts[Number(/-(\d)\.log/.exec(file)?.[1]) - 1] ?? 0)),
      whole: false,
    })),
  ];
  if (!concatenable.includes(name)) return fc.oneof(...damaged);
  const joined = fc.nat().map((salt) => {
    // Unlike an index, this choice stays the same after a new recording, unless that one is chosen.
    const rankOf = (other: string) => seedOf(`${salt} ${other}`);
    const [second = name] = concatenable.toSorted((a, b) => rankOf(a) - rankOf(b));
    return { what: `${name}, then ${second}`, logs: concatenateLogs(logs, logsOf(second)), whole: true };
  });
  return fc.oneof(...damaged, joined);
}
