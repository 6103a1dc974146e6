import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { flagsOf } from "../helpers.ts";

const leaderCrashes = "Five servers. S3 is the leader. S3 crashes.";
const twoZxids = "Five servers. S1 has zxid 9. S2 has zxid 8. S3 is the leader.";
const lastTwoZxids = "Five servers. S4 has zxid 9. S5 has zxid 8. S3 is the leader.";

test.each([
  [`${lastTwoZxids} S3 crashes.`, "--servers 5 --zxid -,-,-,9,8 --leader 3 --fail 3", [3]],
  [`${lastTwoZxids} S3 pauses.`, "--servers 5 --zxid -,-,-,9,8 --leader 3 --pause 3", []],
  [`${lastTwoZxids} S3 crashes. S1 restarts.`, "--zxid 0,-,-,9,8 --leader 3 --fail 1 --fail 3 --restart 1", [3]],
  [`${lastTwoZxids} S3 crashes. S1 starts.`, "--zxid 0,-,-,9,8 --leader 3 --fail 1 --fail 3 --restart 1", [3]],
  [`${twoZxids} S3 crashes. S1 and S2 are left.`, "--leader 3 --fail 4,5 --fail 3", [3, 4, 5]],
  [twoZxids, "--leader 3 --fail 4,5", [4, 5]],
  ["Five servers. S1 has zxid 8, S2 has zxid 8, S4 has zxid 7. Who wins?", "--zxid 8,8,0,7,0 --start 1+2+4", [3, 5]],
  ["Five servers. (1, 8) (2, 8) (4, 7)", "--start 1+2+4", [3, 5]],
  ["Five servers.\nsid,zxid\n1,8\n2,8\n4,7", "--start 1+2+4", [3, 5]],
  [`${leaderCrashes} The survivors vote (1, 8) (2, 8) (4, 7)`, "--leader 3 --fail 5 --fail 3", [3, 5]],
  [`${leaderCrashes}\nS1 (1, 8), S2 (2, 8), S4 (4, 7)`, "--leader 3 --fail 5 --fail 3", [3, 5]],
  [`${leaderCrashes} Running servers:\nsid,zxid\n1,8\n2,8\n4,7`, "--leader 3 --fail 5 --fail 3", [3, 5]],
  ["S3 has zxid 7. S1 has zxid 9. S2 has zxid 8. S1 is the leader.", "--servers 3 --zxid 9,8,7 --leader 1", []],
])("servers that a list leaves out are down, unless sentences give the list, the leader and a fault: %j", async (stdin, flags, down) => {
  const { out, err } = await run(["simulate", "-", "--json"], { stdin });
  const { servers } = JSON.parse(out.trim().split("\n").at(-1) ?? "") as { servers: { sid: number; state: string }[] };
  expect(servers.filter(({ state }) => state === "DOWN").map(({ sid }) => sid)).toEqual(down);
  expect(err).toContain(`${await flagsOf(stdin)}\n`);
  expect(err).toContain(`${flags}\n`);
});
