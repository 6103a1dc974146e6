/** A minimal log parser, independent of the product's. It classifies lines by regular expression and infers nothing. */

export interface LoggedNotification {
  readonly from: number;
  readonly my: string;
  readonly state: string;
  /** The proposed leader, or null if the sender is not a voter. */
  readonly leader: number | null;
  readonly zxid: bigint;
  readonly electionEpoch: number;
  readonly peerEpoch: number;
}

export interface Entry {
  readonly place: string;
  readonly sid: number;
  readonly text: string;
  /** The kind of line. "started" is a process start, and "decided" is FOLLOWING, LEADING or OBSERVING. */
  readonly kind: "started" | "looking" | "election" | "decided" | "heard" | "timeout";
  readonly note?: LoggedNotification;
  readonly zxid?: bigint;
  readonly state?: string;
}

const ids = /\[myid[:=](\d+)\]|myid=(\d+)|My id = +(\d+)/;
const stamp = /\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d[,.]\d+/;
const state = "(LOOKING|FOLLOWING|LEADING|OBSERVING)";
/** The notification formats: first that of 3.6 and later, then that of 3.4 and 3.5. */
const notificationPatterns = [
  /Notification: my state:(?<my>\w+); n.sid:(?<from>\d+), n.state:(?<state>\w+), n.leader:(?<leader>-?\d+), n.round:0x(?<round>\w+), n.peerEpoch:0x(?<epoch>\w+), n.zxid:0x(?<zxid>\w+)/,
  /(?<!Sending )Notification: (?:\d+ \(message format version\), )?(?<leader>-?\d+) \(n.leader\), 0x(?<zxid>\w+) \(n.zxid\), 0x(?<round>\w+) \(n.round\), (?<state>\w+) \(n.state\), (?<from>\d+) \(n.sid\), 0x(?<epoch>\w+) \(n.peerE[Pp]och\),? (?<my>\w+) \(my state\)/,
];
/**
 * Matches a state line. The first one after LOOKING is the decision. A suffix after the state may be stale, so it is
 * ignored.
 */
const decided = new RegExp(
  `(?:Peer state changed: (following|leading|observing)(?: - \\w+)*| ${state})(?: ?\\(org[\\w.]+\\).*)?$`,
);

/** Parses the relevant lines of all files, in file order. */
export function parseEntries(files: Readonly<Record<string, string>>): Entry[] {
  return Object.entries(files).flatMap(([file, text]) => {
    const sid = sidOf(file, text);
    return text.split("\n").flatMap((line, at) => {
      const parsed = stamp.test(line) ? parseLine(line) : undefined;
      return parsed ? [{ place: `${file}:${at + 1}`, sid, text: line, ...parsed }] : [];
    });
  });
}

function sidOf(file: string, text: string): number {
  const [, ...groups] = ids.exec(text) ?? [];
  return Number(groups.find((group) => group !== undefined) ?? /-(\d+)\.log/.exec(file)?.[1]);
}

function parseLine(line: string): Pick<Entry, "kind" | "note" | "zxid" | "state"> | undefined {
  const heard = notificationPatterns
    .map((pattern) => pattern.exec(line)?.groups)
    .find((groups) => groups !== undefined);
  if (heard) return { kind: "heard", note: parseNotification(heard) };
  if (line.includes("Reading configuration from:")) return { kind: "started" };
  const election = /New election. My id = +\d+, proposed zxid=0x(\w+)/.exec(line);
  if (election) return { kind: "election", zxid: BigInt(`0x${election[1]}`) };
  if (/Notification time out: \d+/.test(line)) return { kind: "timeout" };
  const [, changed, shown = changed?.toUpperCase()] = decided.exec(line) ?? [];
  if (shown === "LOOKING") return { kind: "looking" };
  return shown ? { kind: "decided", state: shown } : undefined;
}

function parseNotification(groups: Record<string, string>): LoggedNotification {
  const { from, my = "", state: its = "", leader = "", round, epoch, zxid } = groups;
  return {
    from: Number(from),
    my,
    state: its,
    leader: leader.startsWith("-") ? null : Number(leader),
    zxid: BigInt(`0x${zxid}`),
    electionEpoch: Number(BigInt.asIntN(64, BigInt(`0x${round}`))),
    peerEpoch: Number(BigInt.asIntN(64, BigInt(`0x${epoch}`))),
  };
}
