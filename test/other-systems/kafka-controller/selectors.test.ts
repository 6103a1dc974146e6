/** Tests each rule for selecting a partition's leader against PartitionLeaderSelector.scala of Kafka 0.8 to 1.0. */
import { describe, expect, test } from "vitest";
import {
  selectControlledShutdown,
  selectNoOp,
  selectOffline,
  selectPreferred,
  selectReassigned,
  withoutReplicas,
} from "../../../src/other-systems/kafka-controller/selectors.ts";

const live = (...sids: number[]) => new Set(sids);
const partition = (replicas: number[], isr: number[], leader: number | null) => ({ replicas, isr, leader });

describe("the offline selector", () => {
  test("picks the first assigned replica that is live and in sync", () => {
    // Broker 3 is down, broker 1 is live but not in sync, and broker 4 comes before broker 2 in the replica list.
    expect(selectOffline(partition([3, 1, 4, 2], [2, 3, 4], 3), live(1, 2, 4), false)).toEqual({
      leader: 4,
      isr: [2, 4],
    });
  });
  test("picks no leader if no in-sync replica is live", () => {
    expect(selectOffline(partition([1, 2, 3], [1], 1), live(2, 3), false)).toEqual({ none: "no-isr-live" });
  });
  test("picks the first live replica in an unclean election, as the only one in sync", () => {
    expect(selectOffline(partition([1, 2, 3], [1], 1), live(2, 3), true)).toEqual({
      leader: 2,
      isr: [2],
      unclean: true,
    });
  });
  test("picks no leader if no replica is live, even if unclean election is allowed", () => {
    expect(selectOffline(partition([1, 2], [1], 1), live(3), true)).toEqual({ none: "no-replica-live" });
  });
});

describe("the reassignment selector", () => {
  const moving = partition([4, 5, 1, 2], [1, 2, 5], 1);
  test("skips a target replica that is not in sync", () => {
    expect(selectReassigned(moving, [4, 5], live(1, 2, 4, 5))).toEqual({ leader: 5, isr: [1, 2, 5] });
  });
  test("picks no leader if no target replica is both live and in sync", () => {
    expect(selectReassigned(moving, [4, 5], live(1, 2, 4))).toEqual({ none: "no-target-in-sync" });
  });
});

describe("the preferred replica selector", () => {
  test.each([
    [
      "picks the preferred replica if it is live and in sync",
      partition([3, 1], [1, 3], 1),
      live(1, 3),
      { leader: 3, isr: [1, 3] },
    ],
    [
      "picks no leader if the preferred replica already leads",
      partition([3, 1], [1, 3], 3),
      live(1, 3),
      { none: "leads-already" },
    ],
    [
      "picks no leader if the preferred replica is not live",
      partition([3, 1], [1, 3], 1),
      live(1),
      { none: "not-live" },
    ],
    [
      "picks no leader if the preferred replica is not in sync",
      partition([3, 1], [1], 1),
      live(1, 3),
      { none: "not-in-sync" },
    ],
  ])("%s", (_, state, up, choice) => {
    expect(selectPreferred(state, up)).toEqual(choice);
  });
});

describe("the controlled shutdown selector", () => {
  test("picks the first live in-sync replica that is not leaving, and removes leaving brokers from the ISR", () => {
    // Brokers 1 and 2 are both shutting down.
    expect(selectControlledShutdown(partition([1, 2, 3], [1, 2, 3], 1), live(1, 2, 3), live(1, 2))).toEqual({
      leader: 3,
      isr: [3],
    });
  });
  test("picks no leader if no other replica is in sync", () => {
    expect(selectControlledShutdown(partition([1, 2], [1], 1), live(1, 2), live(1))).toEqual({
      none: "no-other-in-sync",
    });
  });
});

test("the no-op selector keeps the leader and the ISR", () => {
  expect(selectNoOp(partition([1, 2], [2], 2))).toEqual({ leader: 2, isr: [2] });
  expect(selectNoOp(partition([1, 2], [2], null))).toEqual({ none: "offline" });
});

describe("removing dead replicas", () => {
  test("drops them from the ISR, and clears the leader if it is among them", () => {
    expect(withoutReplicas(partition([1, 2, 3], [1, 2, 3], 1), [1])).toEqual(partition([1, 2, 3], [2, 3], null));
  });
  test("keeps the last in-sync replica in the list", () => {
    expect(withoutReplicas(partition([1, 2, 3], [1, 2], 1), [1, 2, 3])).toEqual(partition([1, 2, 3], [2], null));
  });
});
