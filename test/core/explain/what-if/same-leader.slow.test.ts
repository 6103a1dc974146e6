import { describe, expect, test } from "vitest";
import { runAndJoinLines } from "../../views/explain-full/helpers.ts";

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
