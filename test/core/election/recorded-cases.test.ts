/**
 * Replays notifications that were recorded with ZooKeeper 3.8.0's own FastLeaderElection class, and checks that a
 * server sends the same notifications and reaches the same state. Both `stepElection` and its reference implementation
 * are checked.
 */
import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import type { ElectionInput } from "../../../src/core/election/effects.ts";
import { type ElectionState, newServer } from "../../../src/core/election/election-state.ts";
import { stepElection } from "../../../src/core/election/fast-leader-election.ts";
import type { Voter } from "../../../src/core/election/quorum.ts";
import type { Notification, PeerState } from "../../../src/core/election/vote.ts";
import { hexZxid } from "../../../src/core/zxid.ts";
import { buildServerConfig } from "./arbitrary.ts";
import { type InputEffects, JavaServer } from "./java-reference.ts";
import { collectEffects } from "./step-results.ts";

interface RecordedVote {
  readonly state: PeerState;
  readonly leader: number | null;
  readonly zxid: string;
  readonly peerEpoch: number;
  readonly electionEpoch: number;
}

interface Case {
  readonly name: string;
  readonly servers: readonly { sid: number; role?: "observer"; weight?: number; group?: number }[];
  /** The server that receives the notifications. Its `electionEpoch` is its logical clock before the election. */
  readonly server: { sid: number; zxid: string; epoch: number; electionEpoch: number };
  readonly hears: readonly (RecordedVote & { from: number })[];
  readonly outcome: RecordedVote;
  readonly sent: readonly (RecordedVote & { to: number[] })[];
}

const file = new URL("../../../fixtures/oracle/one-server.ndjson", import.meta.url);
const cases: Case[] = (await readFile(file, "utf8"))
  .trimEnd()
  .split("\n")
  .map((line) => JSON.parse(line));

/** A server that accepts election inputs, implemented either by `stepElection` or by the reference implementation. */
interface Server {
  readonly finalizing: boolean;
  readonly outcome: RecordedVote;
  take(input: ElectionInput): InputEffects;
}

function toRecordedVote({ vote, electionEpoch, state }: Omit<Notification, "from" | "round">): RecordedVote {
  const { leader, zxid, peerEpoch } = vote;
  return { state, leader, zxid: hexZxid(zxid), peerEpoch, electionEpoch };
}

class StepElectionServer implements Server {
  #state: ElectionState;

  constructor(sid: number, voters: readonly Voter[], clock: number) {
    this.#state = newServer(buildServerConfig(sid, voters), clock);
  }

  get finalizing(): boolean {
    return this.#state.finalizing;
  }

  get outcome(): RecordedVote {
    const { peerState: state, proposal, current, logicalClock: electionEpoch } = this.#state;
    return toRecordedVote({ vote: state === "LOOKING" ? proposal : current.vote, electionEpoch, state });
  }

  take(input: ElectionInput): InputEffects {
    const { state, effects } = stepElection(this.#state, input);
    this.#state = state;
    return collectEffects(effects, state);
  }
}

class ReferenceServer implements Server {
  readonly #java: JavaServer;

  constructor(sid: number, voters: readonly Voter[], clock: number) {
    this.#java = new JavaServer(sid, voters, clock);
  }

  get finalizing(): boolean {
    return this.#java.finalizing;
  }

  get outcome(): RecordedVote {
    const { peerState: state, proposal, current, clock: electionEpoch } = this.#java;
    return toRecordedVote({ vote: state === "LOOKING" ? proposal : current, electionEpoch, state });
  }

  take(input: ElectionInput): InputEffects {
    if (input.kind === "look") return this.#java.look(input.zxid, input.currentEpoch);
    if (input.kind === "receive") return this.#java.receive(input.notification);
    return this.#java.timeout(true);
  }
}

/**
 * Replays a recorded case and returns the notifications that the server sends and its final state. Notifications to
 * itself are delivered before any others.
 */
function replayCase(server: Server, { servers, server: self, hears }: Case): Pick<Case, "outcome" | "sent"> {
  const voters = servers.filter(({ role }) => role === undefined).map(({ sid }) => sid);
  const sent: Case["sent"][number][] = [];
  const take = (input: ElectionInput): void => {
    const { sent: proposals, answers } = server.take(input);
    for (const { to, notification } of answers) sent.push({ to: [to], ...toRecordedVote(notification) });
    for (const notification of proposals) sent.push({ to: voters, ...toRecordedVote(notification) });
    if (!voters.includes(self.sid)) return;
    for (const notification of proposals) take({ kind: "receive", notification });
  };
  take({ kind: "look", zxid: BigInt(self.zxid), currentEpoch: self.epoch });
  for (const { from, state, leader, zxid, peerEpoch, electionEpoch } of hears) {
    const vote = { leader, zxid: BigInt(zxid), peerEpoch };
    take({ kind: "receive", notification: { from, vote, electionEpoch, state, round: 1 } });
  }
  if (server.finalizing) take({ kind: "timeout", delivered: true });
  return { outcome: server.outcome, sent };
}

/** Formats a server's final state as one line, followed by one line for each notification to each receiver. */
function formatOutcome({ outcome, sent }: Pick<Case, "outcome" | "sent">): string[] {
  const line = ({ state, leader, zxid, peerEpoch, electionEpoch }: RecordedVote): string =>
    `${state} ${leader} ${zxid} e${peerEpoch} in ${electionEpoch}`;
  return [line(outcome), ...sent.flatMap(({ to, ...vote }) => to.map((sid) => `to ${sid}: ${line(vote)}`))];
}

test.each([
  ["stepElection", StepElectionServer],
  ["the reference implementation", ReferenceServer],
] as const)("%s behaves like the real FastLeaderElection class", (_, Subject) => {
  const differences = cases.flatMap((each) => {
    const { servers, server } = each;
    const voters = servers.filter(({ role }) => role === undefined);
    const weighted = voters.map(({ sid, weight = 1, group = 0 }) => ({ sid, weight, group }));
    const found = formatOutcome(replayCase(new Subject(server.sid, weighted, server.electionEpoch), each));
    const expected = formatOutcome(each);
    // For an observer, compare only the final state. A real observer also answers voters, which the simulation leaves
    // out.
    if (!voters.some(({ sid }) => sid === server.sid)) found.length = expected.length = 1;
    return found.join() === expected.join() ? [] : [{ name: each.name, found, expected }];
  });
  expect(differences).toEqual([]);
});

test("the recorded cases cover joining, deciding, staying LOOKING and observers", () => {
  expect(new Set(cases.map(({ outcome }) => outcome.state))).toEqual(
    new Set(["FOLLOWING", "LEADING", "LOOKING", "OBSERVING"]),
  );
});
