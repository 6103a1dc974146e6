/** Tests that the counts in an explanation are right, and that its statements agree with ZooKeeper's source. */
import { describe, expect, test } from "vitest";
import { run, runIn } from "../../../cli/fake-io.ts";

/** Runs a command with `scenario` as my.yaml, and returns its output joined into one line. */
async function runAndJoinLines(command: readonly string[], scenario = ""): Promise<string> {
  const { out } = await run(command, { files: { "my.yaml": scenario } });
  return out.replace(/\s+/g, " ");
}

const full = ["explain", "my.yaml", "--full"];
const messages = ["simulate", "my.yaml", "--messages"];

describe("votes", () => {
  test("are counted in full, and servers that stopped counting early are named", async () => {
    const text = await runAndJoinLines(["explain", "late-joiner", "--full"]);
    expect(text).toMatch(/^S4 leads: S1 to S4 vote for it \(4 of 5\), and a quorum is 3\./);
    expect(text).toContain(
      "A server stops counting once it has a quorum. S1, S2 and S4 count the votes of S1, S2 and S4. S3 counts the votes of S1, S3 and S4.",
    );
    const table = await runAndJoinLines(["simulate", "late-joiner", "--messages"]);
    expect(table).toContain("S4 leads: 4 of 5 vote for it, 3 were enough");
    expect(table).toContain(
      "│ S1 │ (4, 8) │ S2 (4, 8) agrees │ (4, 8) │ 3 of 5 ✔: S1,S2,S4 │ │ │ │ S3 (4, 8) agrees late",
    );
  });

  test("are not reported as zero when other servers answer that they have a leader", async () => {
    const logs = ["trace", "fixtures/logs/rejoin-established", "--election", "5", "--format", "table", "--messages"];
    const { out } = await runIn(`${import.meta.dirname}/../../../..`, logs);
    expect(out).toContain("answers instead");
    expect(out).not.toContain("0 of 5");
  });

  test("in an even split are a tie, and votes that never arrived are not compared", async () => {
    const text = await runAndJoinLines(full, "servers: 4\nleader: 4\nsteps: [{ partition: [[1, 2], [3, 4]] }]\n");
    expect(text).toMatch(
      /^There is no leader: S2 \(zxid 0\) and S4 \(zxid 0\) each have 2 of 4 votes, but a quorum is 3\./,
    );
    expect(text).toContain("S2 its side of the network has only 2 of 4 votes");
    expect(text).not.toContain("lower sid (2 < 4)");
  });

  test("are reported for each side of a partition in which no side has a quorum", async () => {
    const why = async (servers: number, sides: string) =>
      (await runAndJoinLines(["explain", "--servers", `${servers}`, "--leader", "1", "--partition", sides]))
        .split(/Why there is no leader |A minority cannot/)
        .at(1);
    const side = (have: string) => `side of the network has only ${have} votes`;
    expect(await why(4, "1,2/3,4")).toBe(`S1, S2 their ${side("2 of 4")} S3, S4 their ${side("2 of 4")} `);
    expect(await why(5, "1,2/3,4/5")).toBe(
      `S1, S2 their ${side("2 of 5")} S3, S4 their ${side("2 of 5")} S5 its ${side("1 of 5")} `,
    );
  });

  test("sent before their senders had a leader are called old, and get no round number", async () => {
    for (const name of ["deposed-leader", "late-joiner", "repeated-failures"]) {
      for (const text of [
        await runAndJoinLines(["explain", name, "--full"]),
        await runAndJoinLines(["simulate", name, "--messages"]),
      ]) {
        expect(text).toContain('The other servers answer "old" marks a vote sent before its sender found a leader');
        expect(text).not.toContain("Round 3");
      }
    }
    expect(await runAndJoinLines(["simulate", "late-joiner", "--messages"])).toContain(
      "S1 (4, 8) loses, zxid 8 < 9 (old)",
    );
  });
});

describe("servers", () => {
  const late = `servers: [{ sid: 1, zxid: 6 }, { sid: 2, zxid: 5 }, { sid: 3, zxid: 5 }]
steps: [{ partition: [[1, 3], [2, 3]] }, { start: [1, 2, 3], for: 1 }, { partition: [[1, 3], [2]] }]
`;

  test("that follow a different leader are listed separately", async () => {
    for (const command of [full, messages])
      expect(await runAndJoinLines(command, late)).toMatch(/S2 (is FOLLOWING|decides on) S3/);
  });

  test("that failed and restarted are not called down", async () => {
    const text = await runAndJoinLines(full, "servers: 3\nleader: 3\nsteps: [{ fail: [3] }, { restart: [3] }]\n");
    expect(text).toContain("S3 down during the election, and came back later");
  });

  test("that have not started are not called crashed", async () => {
    const scenario = "servers: 3\nsteps: [{ start: [1, 2] }]\n";
    expect(await runAndJoinLines(messages, scenario)).toContain("not running: S3");
    expect(await runAndJoinLines(full, scenario)).toContain("S3 not running");
    expect(await runAndJoinLines([...messages, "--lang", "zh-CN"], scenario)).toMatch(/未 ?运 ?行：S3/);
    expect(await runAndJoinLines([...full, "--lang", "zh-CN"], scenario)).not.toContain("宕机");
  });

  test("that are paused are counted separately from those that are up", async () => {
    const text = await runAndJoinLines(full, "servers: 3\nleader: 3\nsteps: [{ pause: [3] }]\n");
    expect(text).toContain("2 are up and 1 is paused");
  });
});

test("the election epoch is linked to n.round once, and the Chinese text never calls it the Nth election", async () => {
  const text = await runAndJoinLines(["explain", "repeated-failures", "--full"]);
  expect(text.match(/n\.round/g)).toHaveLength(1);
  expect(text).toContain("election epoch 1 (n.round in logs; 选举轮次)");
  for (const command of [
    ["simulate", "repeated-failures", "--messages"],
    ["explain", "repeated-failures", "--full"],
  ]) {
    const chinese = await runAndJoinLines([...command, "--lang", "zh-CN"]);
    expect(chinese).toContain("选举轮次 1（electionEpoch，日志中的 n.round）");
    expect(chinese).not.toMatch(/第 \d+ 次选举|第 \d+ 轮(?!交换)/);
  }
});

describe("explanations agree with ZooKeeper's source", () => {
  test("a server that receives nothing retries, which does not always send a vote", async () => {
    for (const name of ["three-server-first-pair", "observer", "no-quorum"]) {
      expect(await runAndJoinLines(["explain", name, "--full"])).toMatch(
        /no new votes for 200 ms, and (tries|try) to reach the others again\./,
      );
    }
  });

  test("a TRUNC may go back across epochs, and is not sent once the leader has written in a later one", async () => {
    const back = `servers: [{ sid: 1, zxid: "1:8" }, { sid: 2, zxid: "1:8" }, { sid: 3, zxid: "1:8" }]
epoch: 1
leader: 3
steps: [{ write: 2 }, { fail: [3] }, { restart: [3] }, { write: { n: 1, reach: [] } }, { fail: [2] }, { restart: [2] }]
`;
    expect(await runAndJoinLines(full, back)).toMatch(
      /2:1, which leader S3 never had\. So S2 truncates its log back to zxid 1:10 \(TRUNC\)/,
    );
    const late = await runAndJoinLines(["explain", "deposed-leader-late", "--full"]);
    expect(late).toContain(
      "ZooKeeper does not truncate the extra transactions (TRUNC), because the leader's next transaction is from a later epoch",
    );
    expect(late).not.toContain("truncates its log");
  });

  test("a server that joins a newer election sends its vote to all", async () => {
    const text = await runAndJoinLines(["explain", "higher-clock-loses", "--full", "--source"]);
    expect(text).toContain("and resends its vote to all servers");
    expect(text).toMatch(/updateProposal, sendNotifications/);
  });

  test("each step names the Java method that performs it", async () => {
    const lost = await runAndJoinLines(
      [...full, "--source"],
      "servers: 3\nleader: 3\nepoch: 1\nsteps: [{ fail: [1, 2] }]\n",
    );
    expect(lost).toContain("LearnerHandler: run; Leader: lead; QuorumPeer: run");
    expect(lost).not.toContain("readPacket");
    const failed = await runAndJoinLines(["explain", "five-server-restart", "--source"]);
    expect(failed).toContain("Learner: readPacket; Follower: followLeader; QuorumPeer: run");
    expect(failed).toContain("QuorumMaj: containsQuorum");
    expect(failed).toContain(
      "A message that a server sends to itself goes directly into its own queue of incoming messages (recvQueue)",
    );
    expect(failed).toContain("lastMessageSent");
    expect(await runAndJoinLines(["explain", "hierarchical-groups", "--source"])).toContain(
      "QuorumHierarchical: containsQuorum",
    );
    const joined = await runAndJoinLines(["explain", "late-joiner", "--source"]);
    expect(joined).toContain("receivedLeadingNotification");
    expect(joined).toContain("receivedFollowingNotification");
  });

  test("a zoo.cfg without tickTime uses 3000 ms, and the default is not presented as configured", async () => {
    const file = { "zoo.cfg": "server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\n" };
    const tickOf = async (text: string) => {
      const { out } = await run(["simulate", "zoo.cfg", "--json"], { files: { "zoo.cfg": text } });
      return JSON.parse(out.split("\n")[0] ?? "").cluster.timing?.tickTime;
    };
    expect(await tickOf(file["zoo.cfg"])).toBe(3000);
    expect(await tickOf(`tickTime=500\n${file["zoo.cfg"]}`)).toBe(500);
    expect((await run(["simulate", "zoo.cfg", "--protocol", "raft"], { files: file })).err).not.toContain("tickTime");
  });
});

test("Chinese text never pairs 只记入了 (only logged) with a majority, or mentions memory for a snapshot", async () => {
  const logged = await runAndJoinLines(["explain", "leader-fails-while-committing", "--full", "--lang", "zh-CN"]);
  expect(logged).toMatch(/记入了[^。]*已过半/);
  expect(logged).not.toMatch(/只记入了[^。]*已过半/);
  expect(await runAndJoinLines(["explain", "far-behind", "--full", "--lang", "zh-CN"])).not.toContain("内存");
});

describe("FAQ answers agree with simulations", () => {
  const card = (term: string) => runAndJoinLines(["rules", term]);

  test("the best vote in the first majority wins, whichever server completes that majority", async () => {
    expect(await runAndJoinLines(["simulate", "--servers", "3", "--start", "3,1,2"])).toMatch(
      /^S3 becomes and stays the leader/,
    );
    expect(await card("leader")).toContain("Once a majority is up, the running server with the newest write leads");
  });

  test("a server that is still LOOKING gets answers after the election", async () => {
    expect(await runAndJoinLines(["simulate", "late-joiner", "--messages"])).toContain("The other servers answer");
    expect(await card("notification")).toContain("it sends its vote only in reply to servers that are still LOOKING");
  });

  test("four of nine servers can elect a leader if there are three groups", async () => {
    const servers = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((sid) => `{ sid: ${sid}, group: ${Math.ceil(sid / 3)} }`);
    const scenario = `servers: [${servers}]\nsteps: [{ start: [1, 2, 4, 5] }]\n`;
    expect(await runAndJoinLines(["simulate", "my.yaml"], scenario)).toContain("S5 becomes the leader");
    expect(await card("groups")).toContain(
      "A hierarchical quorum can be smaller than a majority of all servers. With three groups of three servers, four servers can be enough: two from one group and two from another",
    );
  });

  test("one lost disk can lose a confirmed write", async () => {
    const scenario = `servers: [{ sid: 1, zxid: 8 }, { sid: 2, zxid: 8 }, { sid: 3, zxid: 7 }]
epoch: 1
steps: [{ start: [1, 2] }, { fail: [1] }, { wipe: [1] }, { fail: [2] }, { start: [3] }, { restart: [1] }]
`;
    expect(await runAndJoinLines(["simulate", "my.yaml"], scenario)).toContain(
      "The write with zxid 8 is lost, though clients were told",
    );
    expect(await card("can I lose data")).toContain(
      "a server with an empty disk may vote for a server that lacks the write",
    );
  });
});

describe("--what-if", () => {
  test("reports what changed if the leader stays the same", async () => {
    const more = await runAndJoinLines(["explain", "five-server-restart", "--what-if", "5.up"]);
    expect(more).toContain(
      "S2 would still lead. What would change: the votes for the leader would be 4 of 5: S1,S2,S4,S5. In the original run, the votes were 3 of 5: S1,S2,S4.",
    );
    expect(more).toContain("S5 would end as FOLLOWING instead of DOWN.");
    const write = await runAndJoinLines(["explain", "five-server-restart", "--what-if", "3.zxid=9"]);
    expect(write).toContain("In the changed run: The write with zxid 9 is lost: only S3 had it");
    const by = await runAndJoinLines(["explain", "five-server-restart", "--what-if", "1.zxid=7"]);
    expect(by).toContain(
      "What would change: the election would be decided by the last write (zxid) instead of the server id (sid).",
    );
  });

  test('omits the "What would change" remark if the leader changes', async () => {
    expect(await runAndJoinLines(["explain", "five-server-restart", "--what-if", "4.zxid=9"])).not.toContain(
      "What would change",
    );
  });
});
