/** Tests that the counts of votes in an explanation are right. */
import { describe, expect, test } from "vitest";
import { runIn } from "../../../cli/fake-io.ts";
import { full, runAndJoinLines } from "./helpers.ts";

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
