import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";

test.each([
  "There are 5 servers. S1 has zxid 9, S2 has zxid 8. S1 and S2 start.",
  "Five servers. S4 has zxid 9. S5 has zxid 8. S3 is the leader. S3 crashes. S1 restarts.",
  "sid,zxid,epoch,role\n2,8,1,follower\n4,9,1,leader\n6,7,1,follower\n\nThe leader crashes.",
  "S1 has zxid 8, S2 has zxid 8, S3 has zxid 8. The leader crashes.",
])("the command for a list with sentences gives the same trace as the text: %j", async (stdin) => {
  const fromText = await run(["simulate", "-", "--json"], { stdin });
  const [, command = ""] = /understood as: zk-elect (.*)/.exec(fromText.err) ?? [];
  expect((await run([...command.split(" "), "--json"])).out).toBe(fromText.out);
  expect(fromText.code).toBe(0);
});

test("the note shows no command if flags cannot express the list", async () => {
  const stdin = "sid,zxid,group,weight\n1,8,1,1\n2,9,1,2\n3,9,1,1\nS3 is the leader. S3 crashes.";
  const { err } = await run(["simulate", "-"], { stdin });
  expect(err).toContain("the sentences beside your list of servers add these flags to it: --leader 3 --fail 3\n");
  expect(err).not.toContain("understood as");
});
