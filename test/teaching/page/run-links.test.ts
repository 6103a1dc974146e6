import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { readPageData } from "./page-data.ts";

const nameInLinks = async (flags: string) =>
  readPageData((await run(`simulate -f html ${flags}`.split(" "))).out).first;

test("links name a run by its scenario, whatever its language, and also if another one has the same table", async () => {
  const name = await nameInLinks("--servers 3");
  expect(await nameInLinks("--servers 3 --lang zh")).toBe(name);
  expect(await nameInLinks("--servers 3 --latency 2")).not.toBe(name);
});
