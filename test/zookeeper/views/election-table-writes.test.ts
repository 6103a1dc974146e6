/**
 * Tests what the election table says about lost writes: which servers had them, and whether a client may have been told
 * that they succeeded.
 */
import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";

async function runSimulate(flags: string, files: Record<string, string> = {}): Promise<string> {
  const { out } = await run(["simulate", ...flags.split(" ")], { files });
  return out.replaceAll("\n", " ");
}

const unconfirmed = "no client was told";

test("a lost write that only a minority had is described as never confirmed", async () => {
  expect(await runSimulate("--servers 5 --zxid 9,9,8,8,8 --start 3+4+5,1,2")).toContain(unconfirmed);
  expect(await runSimulate("--servers 5 --zxid 9,8,8,8,8 --leader 1 --fail 1 --restart 1")).toContain(unconfirmed);
});

test("a lost write that a quorum had is described as possibly confirmed", async () => {
  for (const flags of [
    "--servers 5 --zxid 9,9,9,9,3 --epoch 1,1,1,1,2",
    "--servers 3 --zxid 8,8,7 --epoch 1,1,2",
    "--servers 5 --zxid 9,9,9,8,8 --epoch 1,1,1,2,2 --start 1+4+5",
  ]) {
    const text = await runSimulate(flags);
    expect(text, flags).toContain("A quorum had");
    expect(text, flags).not.toContain(unconfirmed);
  }
});

test("the election table notes that a lost write may have been committed before the ensemble grew", async () => {
  const text = await runSimulate("--servers 5 --zxid 1:3,1:3,1:2,0,0 --start 3,4,5,1,2");
  expect(text).toContain(
    "Clients may have been told that the write succeeded. S4 and S5 had no data, and may have joined the ensemble later. Among the other servers, a quorum had the write.",
  );
});

test("a write that an observer has is described as committed", async () => {
  const servers =
    "[{ sid: 1, zxid: 8 }, { sid: 2, zxid: 8 }, { sid: 3, zxid: 7 }, { sid: 4, zxid: 9, role: observer }]";
  const text = await runSimulate("my.yaml", { "my.yaml": `{ servers: ${servers} }` });
  expect(text).toContain("observers get only committed writes");
});

test("a server that has deleted a lost write is listed among those that had it", async () => {
  const text = await runSimulate("--servers 5 --zxid 9,9,8,8,8 --leader 1 --fail 1,2 --restart 1");
  expect(text).toContain("Write 9 is lost: only S1 and S2 had it");
});

test("committed writes that a newer epoch overrides are reported as lost", async () => {
  const text = await runSimulate("--servers 5 --leader 1 --zxid 9,9,9,9,3 --epoch 1,1,1,1,2 --fail 1");
  expect(text).toContain("Writes 4 to 9 are lost, though clients were told that they succeeded");
});
