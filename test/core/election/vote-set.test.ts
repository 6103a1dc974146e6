/** Tests the cached counts of `VoteSet` against a plain map that is searched with Java's Vote.equals. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { QuorumVerifier, type Support, type Voter } from "../../../src/core/election/quorum.ts";
import type { Notification } from "../../../src/core/election/vote.ts";
import { type VoteEquality, VoteSet } from "../../../src/core/election/vote-set.ts";
import { property } from "../../support/property-runs.ts";
import { sampleRuns } from "../../support/tiers.ts";
import { notificationOf, votersOf } from "./arbitrary.ts";
import { type JavaVote, javaEquals } from "./java-reference.ts";

type Naive = ReadonlyMap<number, Notification>;

interface Version {
  readonly set: VoteSet;
  readonly naive: Naive;
}

const javaVote = ({ vote, electionEpoch, state }: Notification, version: number): JavaVote => ({
  ...vote,
  electionEpoch,
  state,
  version,
});

/**
 * Returns, in ascending order, the sids of the servers whose last vote equals `vote`, if votes are stored with the
 * given format version.
 */
function findEqualVoters(naive: Naive, vote: JavaVote, version = vote.version): number[] {
  const equal = [...naive].filter(([, notification]) => javaEquals(vote, javaVote(notification, version)));
  return equal.map(([sid]) => sid).sort((a, b) => a - b);
}

function supportOf(verifier: QuorumVerifier, sids: readonly number[]): Support {
  return sids.reduce((support, sid) => verifier.add(support, verifier.indexOf(sid) ?? -1), verifier.none);
}

/** Checks every query of a `VoteSet` against the plain map, for each vote in `asked`. */
function compare(verifier: QuorumVerifier, { set, naive }: Version, asked: readonly Notification[]): void {
  for (const { sid } of verifier.voters) expect(set.get(verifier.indexOf(sid) ?? -1)).toEqual(naive.get(sid));
  for (const { vote, electionEpoch } of asked) {
    const leader = verifier.indexOf(vote.leader ?? -1) ?? -1;
    const cast: JavaVote = { ...vote, electionEpoch, state: "LOOKING", version: 0 };
    expect(set.supportOfProposal(leader, vote, electionEpoch)).toEqual(
      supportOf(verifier, findEqualVoters(naive, cast)),
    );
    const report: JavaVote = { ...cast, state: "FOLLOWING", version: 2 };
    const equal = {
      all: findEqualVoters(naive, cast),
      peerEpoch: findEqualVoters(naive, report),
      leader: findEqualVoters(naive, report, 0),
    };
    for (const [equality, sids] of Object.entries(equal) as [VoteEquality, number[]][]) {
      expect(set.supporters(vote, electionEpoch, equality)).toEqual(sids);
      const support = set.supportOfReport(leader, vote, electionEpoch, equality);
      expect(support).toEqual(supportOf(verifier, sids));
    }
  }
}

const history = votersOf(6).chain((voters) => {
  const sids = voters.map(({ sid }) => sid);
  const puts = fc.array(fc.record({ notification: notificationOf(sids, sids), of: fc.nat(30) }), {
    minLength: 1,
    maxLength: 30,
  });
  return fc.record({
    voters: fc.constant(voters),
    puts,
    asked: fc.array(notificationOf(sids, sids), { maxLength: 6 }),
  });
});

function put(verifier: QuorumVerifier, { set, naive }: Version, notification: Notification): Version {
  const next = new Map(naive);
  const last = naive.get(notification.from);
  // A notification with the same content as the sender's previous one does not replace it.
  if (!last || JSON.stringify(contentOf(last)) !== JSON.stringify(contentOf(notification)))
    next.set(notification.from, notification);
  const voter = verifier.indexOf(notification.from) ?? -1;
  const leader = verifier.indexOf(notification.vote.leader ?? -1) ?? -1;
  return { set: set.put(voter, leader, notification), naive: next };
}

function contentOf({ vote, electionEpoch, state }: Notification): unknown {
  return [vote.leader, String(vote.zxid), vote.peerEpoch, electionEpoch, state];
}

test(
  "every version of a set agrees with a naive count, even after newer versions were derived from it",
  property,
  async () => {
    await fc.assert(
      fc.property(history, ({ voters, puts, asked }) => {
        const verifier = new QuorumVerifier(voters);
        const versions: Version[] = [{ set: VoteSet.empty(verifier), naive: new Map() }];
        for (const { notification, of } of puts) {
          // Usually add the notification to the newest version of the set, but sometimes to an older one.
          const base = versions[of > 10 ? versions.length - 1 : of % versions.length];
          if (base) versions.push(put(verifier, base, notification));
        }
        const all = [...puts.map(({ notification }) => notification), ...asked];
        for (const version of versions) compare(verifier, version, all);
      }),
      sampleRuns(80),
    );
  },
);

const three: Voter[] = [1, 2, 3].map((sid) => ({ sid, weight: 1, group: 0 }));

test("a set with hundreds of voters counts correctly, and the shared empty set stays empty", () => {
  const voters = Array.from({ length: 300 }, (_, sid) => ({ sid, weight: 1, group: 0 }));
  const verifier = new QuorumVerifier(voters);
  let set = VoteSet.empty(verifier);
  const vote = { leader: 299, zxid: 1n, peerEpoch: 1 };
  for (const { sid } of voters) {
    set = set.put(sid, 299, { from: sid, vote, electionEpoch: 1, state: "LOOKING", round: 2 });
    expect(set.supportOfProposal(299, vote, 1)).toBe(sid + 1);
  }
  expect(VoteSet.empty(verifier).supporters(vote, 1, "all")).toEqual([]);
});

test.each([
  ["a majority", three],
  ["groups", three.map((voter) => ({ ...voter, group: voter.sid }))],
])("with %s, a voter can report 30,000 elections, and only its last vote counts", (_, voters) => {
  const verifier = new QuorumVerifier(voters);
  const report = buildNotification(1, "FOLLOWING", 0n);
  let set = VoteSet.empty(verifier);
  for (let electionEpoch = 1; electionEpoch <= 30_000; electionEpoch++)
    set = set.put(0, 1, { ...report, electionEpoch });
  expect(set.supportOfProposal(1, report.vote, 30_000)).toEqual(supportOf(verifier, [1]));
  expect(set.supportOfProposal(1, report.vote, 29_999)).toEqual(verifier.none);
});

test("a repeated notification returns the same set", () => {
  const verifier = new QuorumVerifier(three);
  const notification = buildNotification(1, "LOOKING", 0n);
  const set = VoteSet.empty(verifier).put(0, 1, notification);
  expect(set.put(0, 1, { ...notification, vote: { ...notification.vote }, round: 7 })).toBe(set);
});

test("the servers of an ensemble share one empty set", () => {
  const verifier = new QuorumVerifier(three);
  expect(VoteSet.empty(verifier)).toBe(VoteSet.empty(verifier));
});

test("a stored vote for a server that is no voter cannot be subtracted, and is rejected", () => {
  const notification = buildNotification(1, "LOOKING", 0n);
  const forStranger = { ...notification, vote: { ...notification.vote, leader: 9 } };
  const set = VoteSet.empty(new QuorumVerifier(three)).put(0, 1, forStranger);
  expect(() => set.put(0, 1, notification)).toThrow("the stored vote of server 1 names no voter");
});

test("decided votes match on leader and peerEpoch, but a LOOKING vote must match in all four fields", () => {
  const verifier = new QuorumVerifier(three);
  const decided = VoteSet.empty(verifier)
    .put(0, 1, buildNotification(1, "FOLLOWING", 5n))
    .put(1, 1, buildNotification(2, "LEADING", 6n));
  const vote = { leader: 2, zxid: 6n, peerEpoch: 1 };
  expect(decided.supporters(vote, 1, "peerEpoch")).toEqual([1, 2]);
  expect(decided.supporters(vote, 1, "all")).toEqual([2]);
  expect(decided.put(0, 1, buildNotification(1, "LOOKING", 5n)).supporters(vote, 1, "peerEpoch")).toEqual([2]);
});

function buildNotification(from: number, state: Notification["state"], zxid: bigint): Notification {
  return { from, vote: { leader: 2, zxid, peerEpoch: 1 }, electionEpoch: 1, state, round: 1 };
}
