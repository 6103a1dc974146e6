import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";

test("what a user may not look at is no fault of a server, as it is where a script says so", async () => {
  const denied = "cat: /data/myid: Permission denied\n";
  const told = async (text: string) => (await run(["diagnose", "a"], { files: { a: text } })).out;
  expect(await told(denied)).toContain("could not write its files");
  expect(await told(`[op@zk1 ~]$ cat /data/myid\n${denied}`)).not.toContain("could not write");
});
