import { describe, expect, test } from "vitest";
import { runAndJoinLines } from "../../../core/views/explain-full/helpers.ts";

describe("FAQ answers agree with simulations", () => {
  const card = (term: string) => runAndJoinLines(["rules", term]);

  test("the best vote in the first majority wins, whichever server completes that majority", async () => {
    expect(await runAndJoinLines(["simulate", "--servers", "3", "--start", "3,1,2"])).toMatch(
      /^S3 becomes and stays the leader/,
    );
    expect(await card("leader")).toContain("Once a majority is up, the running server with the best vote leads");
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
