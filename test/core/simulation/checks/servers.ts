/**
 * Replays the notifications that each server received on the reference implementation of FastLeaderElection.java, and
 * checks that the trace agrees.
 */
import { expect } from "vitest";
import type { Voter } from "../../../../src/core/election/quorum.ts";
import type { Notification } from "../../../../src/core/election/vote.ts";
import type { Cluster } from "../../../../src/core/scenario/model/cluster.ts";
import type {
  DecideEvent,
  ReceiveEvent,
  SendEvent,
  StateEvent,
  StepEvent,
  TallyEvent,
  TimeoutEvent,
  TraceEvent,
  VoteEvent,
} from "../../../../src/core/trace/format/events.ts";
import { type InputEffects, JavaServer, javaContainsQuorum } from "../../election/java-reference.ts";
import { stringifySorted } from "../../election/step-results.ts";
import { Disks } from "./disks.ts";
import { World } from "./reachability.ts";

/** A server's reference implementation, and the events that the trace must still show for that server. */
interface ServerModel {
  readonly twin: JavaServer;
  /** The newest notification that the server wants to send to each destination. */
  readonly wants: Map<number, string>;
  /**
   * The destinations whose newest notification has not been sent yet. `stuck` holds those that were unreachable when it
   * was due.
   */
  readonly due: Set<number>;
  readonly stuck: Set<number>;
  /** The notifications that the server has sent to itself and not yet received. */
  readonly own: string[];
  /** Whether the trace must next show that the server casts a vote. `decision` is the decision that it must show. */
  casts: boolean;
  decision: InputEffects["decided"];
  /** Whether the server is starting a new election. Its zxid is unknown until the trace shows its vote. */
  begins: boolean;
  /** The supporters in the last `tally` event for the server's current vote. */
  tally: readonly number[];
}

/**
 * Checks that votes, waits, tallies, decisions and replies match the Java code. If there is a connection, the newest
 * notification for each destination must be sent in the same millisecond. Notifications that a server sends to itself
 * must arrive.
 */
export class ServersCheck {
  readonly #cluster: Cluster;
  readonly #voters: Voter[];
  readonly #world: World;
  readonly #lives = new Map<number, ServerModel>();
  readonly #disks: Disks;
  #t = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#world = new World(cluster);
    const participants = cluster.servers.filter(({ role }) => role === "participant");
    this.#voters = participants.map(({ sid, weight = 1, group = 0 }) => ({ sid, weight, group }));
    this.#disks = new Disks(cluster);
    const leader = cluster.servers.find(({ sid }) => sid === cluster.leader);
    for (const { sid, electionEpoch } of cluster.servers) {
      const life = this.#begin(sid, electionEpoch);
      if (!leader || !this.#world.up.has(sid)) continue;
      const { sid: chosen, zxid, epoch } = leader;
      life.twin.install({ leader: chosen, zxid, peerEpoch: epoch, electionEpoch, round: 1 });
    }
  }

  add(event: TraceEvent): void {
    if (event.t > this.#t || event.type === "step" || event.type === "settled") this.finish();
    this.#t = event.t;
    if (event.type === "step") this.#step(event);
    else this.#world.add(event);
    this.#disks.add(event);
    if ("sid" in event && this.#world.paused.has(event.sid)) expect.fail(`paused server ${event.sid} acts`);
    if (event.type === "state") this.#state(event);
    else if (event.type === "vote") this.#vote(event);
    else if (event.type === "send") this.#send(event);
    else if (event.type === "receive") this.#receive(event);
    else if (event.type === "timeout") this.#timeout(event);
    else if (event.type === "decide") this.#decide(event);
    else if (event.type === "tally") this.#tally(event);
    else if (event.type === "phase" && event.phase === "broadcast") {
      this.#life(event.sid).twin.established(event.detail.epoch ?? Number.NaN);
    }
  }

  /** Checks, at the end of a millisecond, that the trace has shown everything that each server had to do. */
  finish(): void {
    for (const sid of this.#world.up) {
      const { twin, casts, decision, own, tally, due, stuck } = this.#life(sid);
      const paused = this.#world.still(sid);
      if (casts || decision) expect.fail(`server ${sid} did not tell its vote or decision`);
      if (!paused && own.length > 0) expect.fail(`server ${sid} did not hear itself`);
      const counts = twin.peerState === "LOOKING" && twin.proposal.leader !== null;
      if (counts && twin.supporters.join() !== tally.join()) expect.fail(`server ${sid} did not tell its tally`);
      for (const to of due) {
        if (!paused && this.#world.linked(sid, to)) expect.fail(`server ${sid} did not send to ${to}`);
        stuck.add(to);
      }
    }
  }

  /**
   * Handles a scenario step. A connection that it restores carries the unsent notification, or else repeats the last
   * one sent.
   */
  #step(event: StepEvent): void {
    const links = (): Set<string> =>
      new Set(
        this.#cluster.servers.flatMap(({ sid: a }) =>
          this.#cluster.servers.filter(({ sid: b }) => this.#world.linked(a, b)).map(({ sid: b }) => `${a}>${b}`),
        ),
      );
    const before = links();
    this.#world.add(event);
    for (const link of links()) {
      const [from = -1, to = -1] = link.split(">").map(Number);
      const life = this.#life(from);
      if (!before.has(link) && from !== to && life.wants.has(to)) life.due.add(to);
    }
  }

  #state({ sid, to, reason }: StateEvent): void {
    if (to === "DOWN") this.#begin(sid, 0);
    else if (to === "LOOKING") {
      const { zxid, currentEpoch, unsure } = this.#disks.of(sid);
      if (unsure) this.#life(sid).begins = true;
      else this.#did(sid, this.#life(sid).twin.look(zxid, currentEpoch));
    } else expect({ sid, reason, state: this.#life(sid).twin.peerState }).toEqual({ sid, reason, state: to });
  }

  #vote({ sid, vote, electionEpoch, round }: VoteEvent): void {
    const life = this.#life(sid);
    if (life.begins) this.#did(sid, life.twin.look(vote.zxid, this.#disks.of(sid).currentEpoch));
    life.begins = false;
    const { proposal, clock, round: expected } = life.twin;
    expect(stringifySorted({ sid, vote, electionEpoch, round })).toBe(
      stringifySorted({ sid, vote: proposal, electionEpoch: clock, round: expected }),
    );
    expect(life.casts, `server ${sid} casts a vote`).toBe(true);
    life.casts = false;
    life.tally = [];
  }

  #send(event: SendEvent): void {
    const life = this.#life(event.sid);
    expect(life.due.has(event.to), `server ${event.sid} has something new for ${event.to}`).toBe(true);
    expect(content(event)).toBe(life.wants.get(event.to));
    life.due.delete(event.to);
    life.stuck.delete(event.to);
  }

  #receive(event: ReceiveEvent): void {
    const life = this.#life(event.sid);
    if (event.from === event.sid) expect(content(event)).toBe(life.own.shift());
    const { from, vote, electionEpoch, state, round } = event;
    const done = life.twin.receive({ from, vote, electionEpoch, state, round });
    expect(event.outcome, `outcome of ${stringifySorted(event)}`).toBe(done.outcome);
    this.#did(event.sid, done);
  }

  #timeout({ sid, wait }: TimeoutEvent): void {
    const { twin, stuck } = this.#life(sid);
    expect({ sid, wait, finalizing: false }).toEqual({ sid, wait: twin.notTimeout, finalizing: twin.finalizing });
    // The server resends its vote only if a notification to at least one other voter was delivered
    // (QuorumCnxManager.haveDelivered).
    this.#did(sid, twin.timeout(this.#voters.some((voter) => voter.sid !== sid && !stuck.has(voter.sid))), false);
  }

  #decide({ sid, leader, via, vote, electionEpoch, round, supporters }: DecideEvent): void {
    const life = this.#life(sid);
    if (via === "quorum") this.#did(sid, life.twin.timeout(true), false);
    const expected = life.decision && [...life.decision.supporters].sort((a, b) => a - b);
    expect({ sid, via, supporters }).toEqual({ sid, via: life.decision?.via, supporters: expected });
    expect(stringifySorted({ ...vote, electionEpoch, round })).toBe(stringifySorted(life.twin.current));
    expect(leader).toBe(vote.leader);
    life.decision = undefined;
  }

  #tally({ sid, vote, electionEpoch, supporters, quorum }: TallyEvent): void {
    const life = this.#life(sid);
    const { supporters: expected, proposal, clock } = life.twin;
    const enough = javaContainsQuorum(this.#voters, new Set(expected));
    expect(stringifySorted({ sid, vote, electionEpoch, supporters, quorum })).toBe(
      stringifySorted({ sid, vote: proposal, electionEpoch: clock, supporters: expected, quorum: enough }),
    );
    expect({ sid, news: supporters }).not.toEqual({ sid, news: life.tally });
    life.tally = supporters;
  }

  /** Records the effects of the reference implementation, which the trace must show next. */
  #did(sid: number, { sent, answers, decided }: InputEffects, casts = sent.length > 0): void {
    const life = this.#life(sid);
    life.casts = casts;
    life.decision = decided;
    for (const notification of sent) {
      for (const { sid: to } of this.#voters) this.#want(life, to, content(notification));
    }
    for (const { to, notification } of answers) this.#want(life, to, content(notification));
  }

  #want(life: ServerModel, to: number, what: string): void {
    if (to === life.twin.sid) {
      life.own.push(what);
      return;
    }
    life.wants.set(to, what);
    life.due.add(to);
  }

  #begin(sid: number, clock: number): ServerModel {
    const twin = new JavaServer(sid, this.#voters, clock, this.#cluster.timing);
    const life: ServerModel = {
      twin,
      wants: new Map(),
      due: new Set(),
      stuck: new Set(),
      own: [],
      casts: false,
      begins: false,
      decision: undefined,
      tally: [],
    };
    this.#lives.set(sid, life);
    return life;
  }

  #life(sid: number): ServerModel {
    const life = this.#lives.get(sid);
    if (!life) throw new Error(`no server ${sid}`);
    return life;
  }
}

function content({ electionEpoch, round, vote, state }: Omit<Notification, "from">): string {
  return stringifySorted({ electionEpoch, round, vote, state });
}
