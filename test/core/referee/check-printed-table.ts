/**
 * Recomputes an election table as a reader would, who knows only the scenario and the printed text:
 *
 * 1. Every number in a vote is given by the scenario, or stands earlier in its candidate's column.
 * 2. Every changed vote, count and winner follows from the printed rule and numbers.
 * 3. No sentence contradicts a row.
 */
import type { TraceCluster } from "../../../src/core/trace/format/events.ts";
import {
  type PrintedCell,
  type PrintedNote,
  type PrintedRow,
  type PrintedTable,
  readPrintedTable,
  readServers,
  serverList,
} from "./printed-table.ts";

interface Vote {
  readonly epoch: bigint;
  readonly zxid: bigint;
  readonly sid: number;
}

type Field = keyof Vote;

interface Cell extends PrintedCell {
  readonly vote: Vote | undefined;
}

interface Change {
  readonly step: number;
  readonly sid: number;
  readonly vote: Vote;
  readonly was: Vote;
}

/** Each fault starts with the name of its check, such as "origin". The cluster may have at most one group. */
export function findUnreadableLines(markdown: string, cluster: TraceCluster): string[] {
  const steps = cluster["steps"] as readonly object[];
  const reader = new Reader(readPrintedTable(markdown, steps.length), cluster.servers, steps);
  return reader.read();
}

/** A note such as "S1 changed its vote to S2: higher zxid (8 > 7)". */
interface Reason {
  readonly sids: readonly number[];
  readonly to: number | undefined;
  readonly isOld: boolean;
  /** That of an old vote, if the note gives it. */
  readonly epoch: bigint | undefined;
  /** Undefined if a newer election is the reason. */
  readonly field: Field | undefined;
  readonly high: string | undefined;
  readonly low: string | undefined;
}

function readReason({ text }: PrintedNote): Reason | undefined {
  const change = String.raw`(changed \w+ votes?|adopted an old vote)(?: (?:to|for) S(\d+))?(?: from epoch (\d+))?: `;
  const [, who, verb, to, epoch] = new RegExp(`(${serverList}) ${change}`).exec(text) ?? [];
  if (verb === undefined) return undefined;
  const [, why, high, low] =
    /higher (epoch|zxid|server id)(?: \((\S+) (?:>|is from a later epoch than) (\S+)\))?/.exec(text) ?? [];
  return {
    sids: readServers(who),
    to: to === undefined ? undefined : Number(to),
    isOld: verb.includes("old"),
    epoch: epoch === undefined ? undefined : BigInt(epoch),
    field: why === "server id" ? "sid" : (why as Field | undefined),
    high,
    low,
  };
}

/** Reads "In steps 1 to 4, …" and "In steps 1, 2 and 5, …". */
function readTieBreakSteps(text: string): number[] {
  const list = /In steps (.*), votes changed to a higher server id/.exec(text)?.[1] ?? "";
  return readServers(list.replace(" to ", "-").replace(/\d+/g, "S$&"));
}

function findDecidingField(a: Vote, b: Vote): Field | undefined {
  return (["epoch", "zxid", "sid"] as const).find((field) => a[field] !== b[field]);
}

function beats(a: Vote, b: Vote): boolean {
  const field = findDecidingField(a, b);
  return field !== undefined && a[field] > b[field];
}

function isServing({ text }: PrintedCell): boolean {
  return /^(FOLLOWING|LEADING|OBSERVING)/.test(text);
}

function findBackers(leader: number, cells: readonly PrintedCell[]): PrintedCell[] {
  return cells.filter(({ sid, text }) =>
    sid === leader ? text.includes("LEADING") : text === "FOLLOWING" || text === `FOLLOWING S${leader}`,
  );
}

class Reader {
  readonly #table: PrintedTable;
  readonly #servers: TraceCluster["servers"];
  readonly #steps: readonly object[];
  readonly #faults: string[] = [];
  /** The texts of all cells with a zxid. */
  readonly #zxids: readonly string[];
  /** Without a row of epochs, all that compete are equal. */
  readonly #hasEpochs: boolean;
  readonly #needed: number;
  /** What each server would vote with, by the rows so far, and all that it had before. */
  readonly #columns = new Map<number, Vote>();
  readonly #past: Vote[] = [];
  readonly #changes: Change[] = [];
  readonly #endOfStep = new Map<number, readonly Cell[]>();
  #above: readonly Cell[] = [];
  #lastVotes: readonly Cell[] = [];
  /** The candidates that had a check mark since the last winner. */
  #checked: number[] = [];

  constructor(table: PrintedTable, servers: TraceCluster["servers"], steps: readonly object[]) {
    this.#table = table;
    this.#servers = servers;
    this.#steps = steps;
    this.#zxids = table.rows.flatMap(({ label, cells }) =>
      cells.flatMap(({ text }) => (label === "zxid" ? text : (/^\(\d+, (.*)\)$/.exec(text)?.[1] ?? []))),
    );
    this.#hasEpochs = table.rows.some(({ label }) => label === "epoch");
    this.#needed = Math.floor(this.#weigh(servers) / 2) + 1;
    // Epochs count as equal until a row shows them.
    const epoch = BigInt(Math.min(...servers.map((server) => server.epoch)));
    for (const { sid, zxid } of servers) this.#show({ sid, zxid, epoch });
  }

  read(): string[] {
    this.#checkNotation();
    for (const row of this.#table.rows) this.#readRow(row);
    this.#check("read", this.#above.length === this.#servers.length, "the table has no row with all servers");
    this.#checkHeadline();
    for (const change of this.#changes) this.#checkMark(change);
    for (const note of this.#table.notes) {
      this.#checkReason(note);
      this.#checkService(note);
      const looking = readServers(new RegExp(`(${serverList}) stay(?:s|ed)? LOOKING`).exec(note.text)?.[1]);
      const cells = this.#endOf(note.step).filter(({ sid }) => looking.includes(sid));
      const areLooking = cells.every(({ vote, text }) => vote !== undefined || text === "LOOKING");
      this.#check("says", areLooking, note.text);
      this.#check("would", !/\bwould\b/.test(note.text), `no row shows this: ${note.text}`);
    }
    return this.#faults;
  }

  #check(name: string, isRight: boolean, fault: string): void {
    if (!isRight) this.#faults.push(`${name}: ${fault}`);
  }

  #show(vote: Vote): void {
    this.#columns.set(vote.sid, vote);
  }

  #columnOf(sid: number): Vote {
    const vote = this.#columns.get(sid);
    if (!vote) throw new Error(`the scenario has no S${sid}`);
    return vote;
  }

  #parseZxid(text: string): bigint {
    const [counter = 0n, epoch = 0n] = text.split(":").reverse().map(BigInt);
    return (epoch << 32n) + counter;
  }

  #weigh(some: readonly { readonly sid: number }[]): number {
    const voters = this.#servers.filter(({ sid, role }) => role !== "observer" && some.some((one) => one.sid === sid));
    return voters.reduce((sum, { weight = 1 }) => sum + weight, 0);
  }

  #weighVotesFor(candidate: number, cells: readonly Cell[]): number {
    return this.#weigh(cells.filter(({ vote }) => vote?.sid === candidate));
  }

  #endOf(step: number): readonly Cell[] {
    return [...this.#endOfStep].findLast(([number]) => number <= step)?.[1] ?? [];
  }

  #isSaidIn(step: number, pattern: RegExp): boolean {
    const { rows, notes } = this.#table;
    const texts = [...rows.map(({ step, label }) => ({ step, text: label })), ...notes];
    return texts.some((one) => one.step === step && pattern.test(one.text));
  }

  #checkNotation(): void {
    const { legend, notes } = this.#table;
    const texts = [legend, ...notes.map(({ text }) => text)].join(" ");
    const zxids = this.#zxids;
    const odd = zxids.find((text) => !/^([1-9]\d*:)?\d+$/.test(text));
    this.#check("notation", odd === undefined, `${odd} is neither a bare counter nor of a later epoch`);
    const looksFalse = /\(\d+:\d+ > [1-9]\d*\)/.exec(texts);
    this.#check("notation", looksFalse === null, `${looksFalse} compares two forms of zxid by a sign`);
    if (zxids.some((text) => text.includes(":"))) {
      this.#check("notation", /(The|got) zxid \d+:\d+ .*? of epoch/.test(texts), "the colon is not explained");
    }
    if (zxids.some((text) => text.endsWith(":0"))) {
      const isExplained = texts.includes("not a write") && !legend.includes("(last write)");
      this.#check("notation", isExplained, "a zxid that is no write is not explained");
    }
    for (const { zxid } of this.#servers) {
      const isHard = zxid >> 32n > 0n && (zxid & 0xffff_ffffn) > 9n;
      if (!isHard || !zxids.some((text) => /^[\d:]+$/.test(text) && this.#parseZxid(text) === zxid)) continue;
      this.#check("notation", legend.includes(`0x${zxid.toString(16)}`), `${zxid} is not given in hex`);
    }
  }

  #readRow(row: PrintedRow): void {
    const { label, step } = row;
    if (label === "zxid" || label === "epoch") {
      for (const { sid, text } of row.cells)
        this.#show({ ...this.#columnOf(sid), [label]: label === "zxid" ? this.#parseZxid(text) : BigInt(text) });
      return;
    }
    const running = /too few voters are running \(\D*(\d+) of/.exec(label)?.[1];
    const up = this.#above.filter(({ text }) => !/down|off|paused/.test(text));
    this.#check("says", running === undefined || Number(running) === this.#weigh(up), `step ${step}: ${label}`);
    if (row.cells.length === 0) return;

    this.#past.push(...this.#columns.values());
    const cells = row.cells.map((cell) => ({ ...cell, vote: this.#readVote(cell, row) }));
    this.#checkCount(row, cells);
    this.#checkWinner(row, cells);
    const joiners = readServers(new RegExp(`(${serverList})(?: [a-z ]+ and)? joins?\\b`).exec(label)?.[1]);
    const haveJoined = cells.filter(({ sid }) => joiners.includes(sid)).every(isServing);
    this.#check("says", haveJoined, `step ${step}: ${label}`);
    if (cells.some(({ vote }) => vote)) this.#lastVotes = cells;
    this.#above = cells;
    this.#endOfStep.set(step, cells);
  }

  #readVote({ sid, text, isMarked }: PrintedCell, { step, label }: PrintedRow): Vote | undefined {
    const [, candidate, zxidText] = /^\((\d+), ([\d:]+)\)$/.exec(text) ?? [];
    if (zxidText === undefined) return undefined;
    const above = this.#above.find((cell) => cell.sid === sid);
    if (above?.text === text && !isMarked) return above.vote;
    const where = `step ${step}, ${label}, ${text} of S${sid}`;
    const own = this.#columnOf(sid);
    const zxid = this.#parseZxid(zxidText);
    // A first vote has the server's latest values. A vote that it adopts can be an old one, even for itself.
    const isFirst = Number(candidate) === sid && !isMarked;
    const origin = (isFirst ? [own] : this.#past).findLast((one) => one.sid === Number(candidate) && one.zxid === zxid);
    this.#check("origin", origin !== undefined, `${where} does not stand earlier in the column of S${candidate}`);
    const current = this.#columnOf(Number(candidate));
    const reason = isMarked ? this.#findReason(step, sid, current.sid) : undefined;
    this.#check("old", !isMarked || zxid === current.zxid || reason?.isOld === true, `${where} is not called old`);
    const vote = {
      ...(origin ?? current),
      zxid,
      ...(reason?.epoch !== undefined && this.#hasEpochs && { epoch: reason.epoch }),
    };
    this.#check("change", vote.sid === sid || beats(vote, own), `${where} does not beat the server's own data`);
    if (isMarked) {
      const was = above?.vote ?? own;
      this.#changes.push({ step, sid, vote, was });
      const isExplained = beats(vote, was) || this.#isSaidIn(step, /newer election/);
      this.#check("change", isExplained, `${where} does not beat the vote above it`);
    }
    return vote;
  }

  /** The notes of a step tell each server's changes in order. A note without a candidate sums up several. */
  #findReason(step: number, sid: number, candidate: number): Reason | undefined {
    const own = this.#table.notes
      .flatMap((note) => (note.step === step && readReason(note)) || [])
      .filter(({ sids }) => sids.includes(sid));
    const told = this.#changes.filter((one) => one.step === step && one.sid === sid && one.vote.sid === candidate);
    const named = own.filter(({ to }) => to === candidate);
    return named[told.length] ?? named.at(-1) ?? own.find(({ to, isOld }) => to === undefined && isOld);
  }

  #checkCount({ step, label, count }: PrintedRow, cells: readonly Cell[]): void {
    const where = `step ${step}, ${label}: "${count}"`;
    if (count === "") {
      const isNew = ({ sid, vote }: Cell) =>
        vote !== undefined &&
        vote.sid !== sid &&
        !this.#above.some((one) => one.vote === vote || one.text === "paused");
      const isExplained = !cells.some(isNew) || this.#isSaidIn(step, /no leader|LOOKING/);
      this.#check("count", isExplained, `${where}: shared votes have no count and no outcome`);
      return;
    }
    const listed = [...count.matchAll(/S(\d+): (\d+)([^,]*)/g)];
    const candidates = new Set([
      ...cells.flatMap(({ vote }) => vote?.sid ?? []),
      ...listed.map(([, sid]) => Number(sid)),
    ]);
    const isSplit = this.#table.rows.some((row) => /network splits|hidden/.test(row.label));
    for (const sid of candidates) {
      const votes = this.#weighVotesFor(sid, cells);
      const [, , sum = /(\d+) each/.exec(count)?.[1] ?? votes, rest = ""] =
        listed.find(([, one]) => Number(one) === sid) ?? [];
      const addsUp = [votes, votes + this.#weigh(findBackers(sid, cells))].includes(Number(sum));
      const isChecked = rest.includes("✔");
      const isMarkRight = isChecked ? votes >= this.#needed : votes < this.#needed || isSplit;
      this.#check("count", addsUp && isMarkRight && !rest.includes("group"), `${where}, but S${sid} has ${votes}`);
      if (isChecked) this.#checked.push(sid);
    }
  }

  #checkWinner({ step, label, count }: PrintedRow, cells: readonly Cell[]): void {
    const [, name, verb] = /S(\d+) (is elected|wins)/.exec(label) ?? [];
    if (name === undefined) return;
    const winner = Number(name);
    const where = `step ${step}, ${label}`;
    const backers = findBackers(winner, cells);
    const shown = verb === "wins" ? this.#weigh(backers) : this.#weighVotesFor(winner, this.#lastVotes);
    const listed = this.#weigh(readServers(count).map((sid) => ({ sid })));
    this.#check("winner", Math.max(shown, listed) >= this.#needed, `${where}: too few votes are shown`);

    const isExplained = (sid: number) =>
      this.#table.notes.some(({ text }) => new RegExp(`(Why (not|does)|votes? of) .*S${sid}\\b`).test(text));
    // The winning vote can be from before the winner's crash.
    const won = verb === "wins" ? undefined : this.#lastVotes.find(({ vote }) => vote?.sid === winner)?.vote;
    const better = backers.filter(
      (one) => this.#weigh([one]) > 0 && beats(this.#columnOf(one.sid), won ?? this.#columnOf(winner)),
    );
    this.#check(
      "winner",
      better.every(({ sid }) => isExplained(sid)),
      `${where}: a follower has better data`,
    );

    const isOverturned = this.#checked.some((sid) => sid !== winner);
    this.#check("winner", !isOverturned || this.#table.legend.includes("better vote"), `${where}: another had a ✔`);
    this.#checked = [];
  }

  #checkHeadline(): void {
    const { headline } = this.#table;
    const leaders = this.#above.filter(({ text }) => text === "LEADING").map(({ sid }) => sid);
    const named = /S(\d+) (?:becomes|stays|leads)/.exec(headline)?.[1];
    if (named !== undefined) this.#check("says", leaders.includes(Number(named)), headline);
    else if (headline.includes("no leader")) this.#check("says", leaders.length === 0, headline);
  }

  /** Each `*` has a reason: in its own step, or in the note for several steps that the sid decided. */
  #checkMark({ step, sid, vote, was }: Change): void {
    const { notes } = this.#table;
    const isShared = notes.some(({ text }) => readTieBreakSteps(text).includes(step));
    const isOwn = notes.some(
      (note) => note.step === step && (readReason(note)?.sids.includes(sid) || note.text.startsWith("Votes ")),
    );
    const isRight = isShared ? findDecidingField(vote, was) === "sid" && !isOwn : isOwn;
    this.#check("reason", isRight, `step ${step}: the changed vote of S${sid} needs exactly one reason`);
  }

  #checkReason(note: PrintedNote): void {
    const { step, text } = note;
    const { sids = [], to, field, high, low } = readReason(note) ?? {};
    if (field === undefined) return;
    const parse = (value: string) => (field === "zxid" ? this.#parseZxid(value) : BigInt(value));
    const isTold = ({ vote, was }: Change) =>
      findDecidingField(vote, was) === field &&
      (to === undefined || vote.sid === to) &&
      (!high || !low || (BigInt(vote[field]) === parse(high) && BigInt(was[field]) === parse(low)));
    for (const sid of sids) {
      const isShown = this.#changes.some((change) => change.step === step && change.sid === sid && isTold(change));
      this.#check("reason", isShown, `step ${step}: ${text}`);
    }
  }

  /** An outage includes reads if, and only if, a step within it ends with no server in service. */
  #checkService({ step, text }: PrintedNote): void {
    if (text.includes("In the end, clients"))
      this.#check("reads", text.includes("read") !== this.#above.some(isServing), text);
    if (!/could not .* until/.test(text)) return;
    const within: (readonly Cell[])[] = [];
    for (let earlier = step - 1; earlier > 0; earlier--) {
      const isWipe = "wipe" in (this.#steps[earlier - 1] ?? {});
      if (!isWipe && !this.#isSaidIn(earlier, /no leader/)) break;
      const cells = this.#endOfStep.get(earlier);
      if (cells && !isWipe) within.push(cells);
    }
    const hadNoReads = within.some((cells) => !cells.some(isServing));
    this.#check("reads", within.length === 0 || text.includes("not read") === hadNoReads, `step ${step}: ${text}`);
  }
}
