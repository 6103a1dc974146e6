/** Tests the wording of two notes. `notices.test.ts` tests when a note applies. */
import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";

async function collectNotes(args: string, table?: string): Promise<string> {
  const { err } = await run(["simulate", ...args.split(" ")], {
    files: table === undefined ? {} : { "t.csv": table },
  });
  return err;
}

test("followers that are ahead of their leader get a note", async () => {
  expect(await collectNotes("--servers 5 --leader 3 --zxid 9,9,1,9,9 --fail 3")).toContain(
    "S1, S2, S4 and S5 have newer writes than leader S3",
  );
  expect(await collectNotes("--servers 3 --epoch 3,2,1 --zxid 5,6,7 --leader 3 --fail 3")).toContain(
    "S1 and S2 have a newer epoch than leader S3",
  );
});

sampleEach([
  ["sid,zxid\n1,8\n2,8\n4,7\n", "--servers 5 --start 1+2+4"],
  ["sid,zxid\n1,123\n3,122\n", "--servers 3 --start 1+3"],
  ["sid,zxid\n2,8\n3,8\n", "--servers 3 --start 2+3"],
])("a table with gaps in its sids gets a note that suggests flags: %j", async (table, flags) => {
  expect(await collectNotes("t.csv", table)).toContain(flags);
  expect(await collectNotes(`t.csv ${flags}`, table)).toBe("");
});
