import { expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { ClosedPipeError } from "../../../src/wiring/io.ts";
import { fakeIo } from "../../cli/fake-io.ts";
import {
  asSid,
  createRecordedServer,
  type FakeServer,
  fakeNetwork,
  type Hosts,
  healthy,
  parseStatus,
  stopped,
  withZxid,
} from "./recorded-servers.ts";

const { zk1, zk2, zk3 } = healthy;
const looking = createRecordedServer("looking");
const createLeader = (sid: number, zxid: string) => createRecordedServer("leader", asSid(sid), withZxid(zxid));

/** Watches on a virtual clock. Each poll sees the next entry of `polls`. */
async function watch(polls: readonly Hosts[], ...args: string[]) {
  let [index, nowMs] = [0, 0];
  const hosts: Record<string, FakeServer> = { ...polls[0] };
  const sleep = async (ms: number) => {
    nowMs += ms;
    if (++index === polls.length) throw new ClosedPipeError();
    Object.assign(hosts, polls[index]);
  };
  const network = { ...fakeNetwork(hosts), sleep };
  const ran = { code: -1, out: "", err: "", files: {} };
  const io = { ...fakeIo({ network }, ran), elapsedMs: () => nowMs };
  expect(await main(["status", "--watch", ...args, "zk1,zk2,zk3"], io), ran.err).toBe(0);
  const lines = ran.out.trimEnd().split("\n");
  return { lines, changes: lines.filter((line) => line.startsWith("09:54:13")), requests: network.requests };
}

const failover: Hosts[] = [
  { zk1, zk2, zk3 },
  {},
  { zk1: looking, zk2: looking, zk3: stopped },
  {},
  { zk1, zk2: createLeader(2, "0x200000000") },
  {},
];

test("--watch prints each change with its time, and the bounds of the time without a leader", async () => {
  const { lines, changes } = await watch(failover);
  expect(lines[0]).toContain("S3 is the leader");
  expect(changes.join("\n")).toMatchInlineSnapshot(`
    "09:54:13  S1 (zk1:2181)  FOLLOWING → NOT_SERVING
    09:54:13  S2 (zk2:2181)  FOLLOWING → NOT_SERVING
    09:54:13  S3 (zk3:2181)  LEADING → UNREACHABLE
    09:54:13  No server reports that it is the leader.
    09:54:13  S1 (zk1:2181)  NOT_SERVING → FOLLOWING
    09:54:13  S2 (zk2:2181)  NOT_SERVING → LEADING
    09:54:13  S2 is the leader (epoch 2). No leader was seen for 1 to 3 s."
  `);
});

test("--watch --json prints one document per change", async () => {
  const documents = (await watch(failover, "0.5", "--json")).lines.map(parseStatus);
  expect(documents.map(({ leader }) => leader)).toEqual(["zk3:2181", null, "zk2:2181"]);
  expect(documents[2]?.changes).toContainEqual({ kind: "leader", gap: { minMs: 500, maxMs: 1500 } });
});

test("--watch reports that the same server was elected again between two polls", async () => {
  const { changes } = await watch([{ zk1, zk2, zk3 }, { zk3: createLeader(3, "0x200000000") }]);
  expect(changes).toEqual(["09:54:13  S3 is the leader (epoch 2). The leader change took at most 1 s."]);
});

test("--watch gives only a lower bound if there was no leader at the start", async () => {
  const { changes } = await watch([{ zk1: looking, zk2: looking, zk3: looking }, {}, {}, { zk3 }]);
  expect(changes.at(-1)).toContain("No leader was seen for at least 2 s.");
});

test("--watch reports two leaders, and no gap when one of them steps down", async () => {
  const { changes } = await watch([{ zk1, zk2, zk3 }, { zk2: createLeader(2, "0x200000000") }, { zk3: looking }]);
  expect(changes[1]).toContain("S2 and S3 each claim to be the leader.");
  expect(changes.at(-1)).toBe("09:54:13  S2 is the leader (epoch 2).");
});

test("--watch ignores writes, and sends only srvr while nothing changes", async () => {
  const once = await watch([{ zk1, zk2, zk3 }]);
  const twice = await watch([{ zk1, zk2, zk3 }, { zk3: createLeader(3, "0x100000009") }]);
  expect(twice.changes).toEqual([]);
  expect(twice.requests.slice(once.requests.length)).toMatchObject([
    { word: "srvr" },
    { word: "srvr" },
    { word: "srvr" },
  ]);
});

test("the interval and the timeout may have a unit", async () => {
  const { changes } = await watch(failover, "2000ms", "--timeout", "1s");
  expect(changes.at(-1)).toContain("No leader was seen for 2 to 6 s.");
});
