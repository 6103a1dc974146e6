/**
 * Marks the output of a student's election: the header of a trace, and then its votes and decisions. Messages may arrive
 * in any order, so the output is checked against laws, and not against our own trace:
 *
 * 1. A server first votes for itself. Then it repeats its vote, or takes a better one that another server has cast.
 * 2. It decides only for a candidate that a quorum of all voters has voted for, and that is the best running server.
 * 3. It decides only for the candidate of its own present vote.
 * 4. If the running servers are a quorum, each of them decides.
 * 5. A server that is not running neither votes nor decides, and nobody chooses it.
 *
 * The score counts servers, because a program could raise a count of lines by repeating a vote.
 */
import { InputError } from "../../core/errors/input-error.ts";
import { escapeControlCharacters, shorten } from "../../core/errors/quote-value.ts";
import { fieldsOf, isMapping } from "../../core/formats/object-type-guards.ts";
import { sidsOf } from "../../core/lists.ts";
import type { Cluster, Server } from "../../core/scenario/model/cluster.ts";
import { normalize } from "../../core/scenario/normalize/normalize.ts";
import { serializeCluster } from "../../core/scenario/normalize/to-json.ts";
import { traceHeader } from "../../core/simulation/trace-header.ts";
import { maskSecrets } from "../../core/text/mask-secrets.ts";
import { isBetterVote } from "../../core/trace/cluster/compare-votes.ts";
import { hasOwnLists } from "../../core/trace/cluster/member-lists.ts";
import { isQuorum, supportOf } from "../../core/trace/cluster/quorum.ts";
import type { TraceCluster, TraceEvent, Vote } from "../../core/trace/format/events.ts";
import { TraceView } from "../../core/trace/trace-view.ts";
import { formatTask } from "../../core/views/election-table/blank/format-task.ts";
import { keepRunFields } from "../../core/views/election-table/blank/task.ts";
import type { GradedMistake } from "./document.ts";
import { type Line, refuse } from "./read-sheet.ts";
import { type Graded, withLine } from "./result.ts";
import { compareVotes, type GradeWording } from "./why.ts";

/** Undefined unless the line is a JSON object. */
export function parseObject(text: string): Record<string, unknown> | undefined {
  try {
    const value: unknown = JSON.parse(text.trim());
    return isMapping(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

export function gradeProgram(head: Line, lines: readonly Line[], wording: GradeWording): Graded {
  const { cluster, running } = withLine(head.line, () => readElection(parseObject(head.text) ?? {}));
  const header = traceHeader(cluster);
  const referee = new Referee(header.cluster, running, wording);
  const acts = lines.flatMap(readAct);
  const broken = acts.flatMap((act) => {
    const why = act.type === "vote" ? referee.vote(act.sid, act.leader) : referee.decide(act.sid, act.leader);
    return why === undefined ? [] : [{ ...act, why }];
  });
  const lastLine = (lines.at(-1) ?? head).line;
  const missing = referee.listMissing().map((omission) => ({ ...omission, line: lastLine }));
  const faults = [...broken, ...missing];
  const mistakes = faults.map(({ line, why }): GradedMistake => ({ line, why: wording.messages.ends(why) }));
  const task = formatTask(new TraceView<TraceEvent>({ header, events: [], result: undefined })) ?? "";
  const counted = new Set(sidsOf([...running, ...acts]));
  const faulty = new Set(sidsOf(faults));
  const right = counted.size - faulty.size;
  const result = referee.isRightResult(acts.filter(({ type }) => type === "decide")) ? "right" : "wrong";
  const answer = { kind: "program", task, right, of: counted.size, result, mistakes } as const;
  const [first] = broken;
  if (!first) return { answer };
  const shown = escapeControlCharacters(maskSecrets(first.text.trim()));
  return { answer, excerpt: (width) => [shown.slice(0, 3 * width)] };
}

function readElection(header: Record<string, unknown>): { cluster: Cluster; running: Server[] } {
  if (header["protocol"] !== "zookeeper" || header["source"] !== "simulation")
    throw new InputError([{ fault: ["notOneElection"] }]);
  const cluster = normalize(keepRunFields(header["cluster"]), {});
  const running = findRunning(cluster);
  const { seed, ...network } = serializeCluster(cluster).network ?? {};
  const hasNetwork = Object.keys(network).length > 0 || header["check"] !== undefined;
  const isSpecial = ({ role, group, weight }: Server) =>
    role === "observer" || group !== undefined || weight !== undefined;
  const electionEpochs = new Set(running?.map(({ electionEpoch }) => electionEpoch));
  if (hasNetwork || cluster.servers.some(isSpecial) || hasOwnLists(cluster) || electionEpochs.size > 1) {
    throw new InputError([{ fault: ["notPlainElection"] }]);
  }
  if (!running?.length) throw new InputError([{ fault: ["notOneElection"] }]);
  return { cluster, running };
}

/** Undefined unless the only step starts servers, or stops the leader. */
function findRunning({ servers, leader, steps }: Cluster): Server[] | undefined {
  const [step, second] = steps;
  if (!step || second || step.forMs !== undefined) return undefined;
  const { action } = step;
  if (action.kind === "start" && leader === null) return servers.filter(({ sid }) => action.sids.includes(sid));
  if (action.kind !== "fail" || leader === null || !action.sids.includes(leader)) return undefined;
  return servers.filter(({ sid }) => !action.sids.includes(sid));
}

interface Act extends Line {
  readonly type: "vote" | "decide";
  readonly sid: number;
  readonly leader: number;
}

const isSid = (value: unknown): value is number => Number.isSafeInteger(value) && Number(value) >= 0;

/** Other events are skipped. */
function readAct({ line, text }: Line): Act[] {
  const refuseLine = () => refuse(line, ["notProgramLine", escapeControlCharacters(shorten(text.trim()))]);
  const event = parseObject(text);
  if (!event) throw refuseLine();
  const { type, sid, vote } = event;
  if (type === "trace") throw refuse(line, ["secondHeader"]);
  if (type !== "vote" && type !== "decide") return [];
  const { leader } = type === "vote" ? fieldsOf(vote) : event;
  if (!isSid(sid) || !isSid(leader)) throw refuseLine();
  return [{ line, text, type, sid, leader }];
}

/** Each check returns the law that is broken, if any. A wrong vote still counts as cast, so that it is blamed only once. */
class Referee {
  readonly #cluster: TraceCluster;
  readonly #wording: GradeWording;
  /** By sid, the vote for each running server. */
  readonly #candidates: ReadonlyMap<number, Vote>;
  readonly #best: Vote;
  /** All running servers if they are a quorum, and otherwise none. */
  readonly #dueToDecide: ReadonlySet<number>;
  /** By sid, the vote that the server has now. */
  readonly #held = new Map<number, Vote>();
  /** By candidate, all servers that have ever voted for it. */
  readonly #voters = new Map<number, Set<number>>();
  readonly #decided = new Set<number>();

  constructor(cluster: TraceCluster, running: readonly Server[], wording: GradeWording) {
    this.#cluster = cluster;
    this.#wording = wording;
    this.#candidates = new Map(running.map(({ sid, zxid, epoch }) => [sid, { leader: sid, zxid, peerEpoch: epoch }]));
    this.#best = this.#candidates.values().reduce((best, vote) => (isBetterVote(vote, best) ? vote : best));
    this.#dueToDecide = new Set(isQuorum(supportOf(cluster, sidsOf(running))) ? sidsOf(running) : []);
  }

  vote(sid: number, leader: number): string | undefined {
    const { grade } = this.#wording;
    const vote = this.#candidates.get(leader);
    if (!this.#candidates.has(sid)) return grade.notRunning(sid);
    if (!vote) return grade.notRunning(leader);
    const was = this.#held.get(sid);
    const voters = this.#voters.get(leader);
    this.#held.set(sid, vote);
    this.#voters.set(leader, (voters ?? new Set<number>()).add(sid));
    if (!was) return leader === sid ? undefined : grade.notOwnVote(sid);
    if (isBetterVote(was, vote)) return grade.worseVote(sid, compareVotes(was, vote, this.#wording));
    return voters ? undefined : grade.uncastVote(sid, leader);
  }

  decide(sid: number, leader: number): string | undefined {
    const { grade } = this.#wording;
    const vote = this.#candidates.get(leader);
    if (!this.#candidates.has(sid)) return grade.notRunning(sid);
    this.#decided.add(sid);
    if (!vote) return grade.notRunning(leader);
    const held = this.#held.get(sid);
    if (!held) return grade.hasNotVoted(sid);
    const support = supportOf(this.#cluster, this.#voters.get(leader) ?? []);
    if (!isQuorum(support)) return grade.tooFewVotes(sid, leader, support);
    if (vote !== this.#best) return grade.notBest(sid, compareVotes(this.#best, vote, this.#wording));
    return vote === held ? undefined : grade.notHeldVote(sid, leader, held.leader);
  }

  isRightResult(decisions: readonly Act[]): boolean {
    const isDue = ({ sid, leader }: Act) => this.#dueToDecide.has(sid) && leader === this.#best.leader;
    return decisions.every(isDue) && this.#dueToDecide.isSubsetOf(this.#decided);
  }

  listMissing(): { sid: number; why: string }[] {
    const { grade } = this.#wording;
    const running = [...this.#candidates.keys()];
    const undecided = [...this.#dueToDecide.difference(this.#decided)];
    return [
      ...running.filter((sid) => !this.#held.has(sid)).map((sid) => ({ sid, why: grade.hasNotVoted(sid) })),
      ...undecided.map((sid) => ({ sid, why: grade.neverDecides(sid, running) })),
    ];
  }
}
