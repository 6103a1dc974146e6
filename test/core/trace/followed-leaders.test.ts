import { describe, expect, test } from "vitest";
import { initialServerStates } from "../../../src/core/trace/cluster/servers.ts";
import { FollowedLeaders } from "../../../src/core/trace/trackers/followed-leaders.ts";
import {
  crashes,
  decides,
  enters,
  follows,
  looks,
  members,
  type Setting,
  type Story,
  serves,
  starts,
  state,
  tell,
  votes,
  wins,
} from "./story.ts";

/** `earlier` are the earlier followers that the last event reports. */
function track(setting: Setting, story: Story) {
  const { header, events } = tell(setting, story).trace;
  const tracker = new FollowedLeaders(header.cluster, initialServerStates(header.cluster));
  const reports = events.map((event) => ({ isRelevant: tracker.add(event), earlier: tracker.takeEarlierFollowers() }));
  return { tracker, reports, earlier: reports.at(-1)?.earlier };
}

const led = { leader: 3 };
const withS1 = (fields: object): Setting => ({ ...led, servers: [fields, {}, {}] });
const heardFollowing = (sid: number) => state(sid, "FOLLOWING", "heard");
const heardLeading = (sid: number, more = {}) => state(sid, "LEADING", "heard", more);

test("only decisions, phases, member lists and changes of state say who follows whom", () => {
  const { reports } = track(led, [decides(1, 3), serves(3), members(1, 2, 3), looks(1), votes(1, 1)]);
  expect(reports.map(({ isRelevant }) => isRelevant)).toEqual([true, true, true, true, false]);
});

describe("the servers that should be LOOKING by now", () => {
  const fourWithGuess = { ...led, servers: [{}, { inferred: ["state"], state: "DOWN" }, {}, {}] } as const;

  test.each<[string, Setting, Story, number[]]>([
    ["their leader steps down", led, looks(3), [1, 2]],
    ["one of them has chosen anew", led, [looks(3), decides(1, 2)], [2]],
    ["one was LOOKING from the beginning", withS1({ state: "LOOKING" }), looks(3), [2]],
    ["one was DOWN from the beginning", withS1({ state: "DOWN" }), looks(3), [2]],
    [
      "one has crashed, and follows an unnamed leader",
      led,
      [crashes(1), state(1, "FOLLOWING", "joined"), looks(3)],
      [2],
    ],
    ["one has looked, and follows an unnamed leader", led, [looks(1), state(1, "FOLLOWING", "joined"), looks(3)], [2]],
    ["one is heard in a new role, and so may have moved", led, [heardFollowing(1), looks(3)], [2]],
    ["one is heard to follow after its decision", led, [looks(1), decides(1, 3), heardFollowing(1), looks(3)], [2, 1]],
    ["one has become an observer", led, [state(1, "OBSERVING", "reconfigured"), looks(3)], [1, 2]],
    ["only a phase names the leader of one", led, [heardFollowing(1), enters(1, "discovery", 3), looks(3)], [2, 1]],
    ["a leader that never had a quorum steps down", { servers: 5 }, [wins(3), follows(1, 3), looks(3)], []],
    ["a leader is only heard of, and loses its follower", {}, [heardLeading(3), follows(1, 3), looks(1)], [3]],
    ["followers leave a server that never led", {}, [follows(1, 3), follows(2, 3), looks(1)], []],
    ["a leader's last follower leaves, and the other follows S2", led, [looks(1), follows(1, 2), looks(2)], [3]],
    [
      "followers leave a leader that has taken over",
      led,
      [state(2, "LEADING", "reconfigured"), state(3, "FOLLOWING", "reconfigured"), looks(1, 3)],
      [2],
    ],
    ["a server in an unknown state may complete the quorum", fourWithGuess, looks(1), []],
    ["that server has shown its state", fourWithGuess, [starts(2), looks(1)], [3, 4]],
    [
      "a leader lost a follower only in an earlier term",
      led,
      [looks(1, 2, 3), heardLeading(3), follows(1, 3), crashes(1)],
      [],
    ],
  ])("if %s", (_, setting, story, sids) => {
    expect(track(setting, story).tracker.findUnawareServers()).toEqual(sids);
  });
});

describe("the followers from before a change of leader", () => {
  const late = { t: 5000 };
  const unnamed = { servers: [{ state: "FOLLOWING" }, { state: "OBSERVING" }, { state: "LEADING" }] } as const;

  test.each<[string, Setting, Story, number[]]>([
    ["the leader steps down", led, looks(3), [1, 2]],
    ["the header names no leader, and the only one steps down", unnamed, looks(3), [1, 2]],
    ["one follows another server", led, [looks(1), follows(1, 2), looks(3)], [2]],
    ["a follower is heard to lead", led, [heardLeading(2)], [1]],
    ["a follower takes over in a reconfiguration", led, [state(2, "LEADING", "reconfigured")], []],
    ["a follower only looks", led, looks(2), []],
    ["the new leader's list omits the old one, which still leads", led, [members(1, 2), heardLeading(2)], []],
    ["that old leader has stepped down", led, [members(1, 2), looks(3), heardLeading(2, late)], [1]],
    ["the list omits only another server", { ...led, servers: 4 }, [members(2, 3, 4), heardLeading(2)], [1, 4]],
  ])("if %s", (_, setting, story, sids) => {
    expect(track(setting, story).earlier).toEqual(sids);
  });
});

test.each<[string, Story, boolean]>([
  ["a follower times out", [state(1, "LOOKING", "leader-silent")], true],
  ["a follower only loses its connection", looks(1), false],
  ["the timeout was in an earlier term", [state(1, "LOOKING", "leader-silent"), looks(3), wins(3)], false],
])("a leader has caused a timeout only in its present term: %s", (_, story, hasCaused) => {
  expect(track(led, story).tracker.hasCausedTimeout(3)).toBe(hasCaused);
});
