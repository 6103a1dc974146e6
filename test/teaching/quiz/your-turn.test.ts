import { expect } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";

async function findOpenQuestion(flags: string): Promise<{ server: number; example: string } | undefined> {
  return JSON.parse((await run(["quiz", "--json", ...flags.split(" ")])).out).open;
}

sampleEach([
  "--servers 5 --leader 5 --zxid 8,8,8,7,8 --stop leader",
  "--servers 5 --leader 3 --zxid 8,8,8,7,7 --fail 3,5",
])("the answer to 'Your turn' holds when it is typed into the same command: %s", async (flags) => {
  const open = await findOpenQuestion(flags);
  const [, sid, zxid] = /^(\d)\.zxid=(\d+)$/.exec(open?.example ?? "") ?? [];
  const changed = flags.replace(/(?<=--zxid )\S+/, (list) =>
    list
      .split(",")
      .with(Number(sid) - 1, String(zxid))
      .join(),
  );
  const { out } = await run(["explain", "--json", ...changed.split(" ")]);
  expect(JSON.parse(out).answer.leader).toBe(open?.server);
});

slowTest("'Your turn' is left out if its answer would change which server a role means", async () => {
  expect(await findOpenQuestion("--then --start 3,5 --stop 2")).toMatchObject({ server: 4, example: "4.zxid=8" });
  expect(await findOpenQuestion("--then --start 3,5 --stop leader")).toBeUndefined();
});

slowTest("'Your turn' is left out if the changed command would be refused", async () => {
  expect(await findOpenQuestion("--servers 3 --stop 3")).toBeDefined();
  expect(await findOpenQuestion("--servers 3 --stop leader")).toBeUndefined();
});
