/** Tests logs that are pasted below lines naming their servers, as in issues and emails. */
import { expect, test } from "vitest";
import { detectHeadings, normalizeServerHeadings } from "../../../../src/real-ensembles/logs/repair/server-headings.ts";
import { logOf } from "../../diagnose/support/log-builder.ts";
import { diagnoseTexts } from "../../diagnose/support/rule-tester.ts";
import { read } from "../support/recordings.ts";

const bytes = (text: string) => Buffer.from(text).toString("latin1");
const log = "2026-11-22 10:00:00,000 [myid:] - INFO  [main:QuorumPeerMain@1] - LOOKING";

async function normalizeInChunks(text: string, size: number): Promise<string> {
  async function* pieces() {
    for (let at = 0; at < text.length; at += size) yield Buffer.from(text.slice(at, at + size), "latin1");
  }
  const all: Buffer[] = [];
  const parseHeading = detectHeadings(text.split("\n")) ?? (() => undefined);
  for await (const piece of normalizeServerHeadings(pieces(), parseHeading)) all.push(Buffer.from(piece));
  return Buffer.concat(all).toString("latin1");
}

test.each([
  ["### zk1", "zk1"],
  ["### zk1/zookeeper.log", "zk1"],
  ["**_SERVER2_**", "SERVER2"],
  ["Node 3 log:", "myid-3"],
  ["Here is the log of zookeeper-0:", "zookeeper-0"],
  ["节点2 的日志：", "myid-2"],
  ["$ kubectl logs -n kafka prod-zookeeper-1 --tail=50", "pod/prod-zookeeper-1"],
  ["$ kubectl logs $NAME-zookeeper-0", "pod/zookeeper-0"],
  ["$ kubectl logs -n prod --tail 100 pod/quorum-0 -c main", "pod/quorum-0"],
  ["$ docker logs -f coordination_1", "coordination_1"],
  ["[root@zk3 bin]# tail -n 20 zookeeper.out", "zk3"],
])("the heading %j names the server %s", async (title, name) => {
  const text = bytes(`Hi\n${title}\n\n\`\`\`\n${log}\n`);
  expect(detectHeadings(text.split("\n"))).toBeDefined();
  for (const size of [7, 1000])
    expect(await normalizeInChunks(text, size)).toBe(`Hi\n==> ${name}.log <==\n\n\`\`\`\n${log}\n`);
});

test.each([
  "After I had stopped zk2 the others said this:",
  "  zoo1:\n    image: zookeeper",
  "server.1=zk1:2888:3888",
  "zk1 and zk2",
  "zoo1_1  | ",
  "[pod/zk-0/zookeeper] ",
  "ZooKeeper 3.8.4",
])("%j is not a heading", async (line) => {
  const text = `${line}\n${log}`;
  expect(detectHeadings(text.split("\n"))).toBeUndefined();
  expect(await normalizeInChunks(text, 5)).toBe(text);
});

test("headings distinguish servers that all have the id 1", async () => {
  const one = logOf(1, [0, "LOOKING"], [60, "Notification time out: 51200 ms"]);
  const { findings } = await diagnoseTexts({
    "mail.txt": `Server 1:\n${one}\nServer 2:\n${one.replaceAll(":00,", ":01,")}`,
  });
  expect(findings[0]).toMatchObject({ kind: "duplicate-sid", evidence: [{ line: 2 }, { line: 6 }] });
});

test("a warning never names a generated file name", async () => {
  const text = `Log of node 2:\n${log}\n`;
  expect((await read(text, { file: "mail.txt" })).warnings).toEqual([
    { file: "mail.txt", kind: "assumed-server", args: [2] },
  ]);
  expect((await read(`${log}\n`, { file: "zk-2.log" })).warnings).toEqual([
    { file: "zk-2.log", kind: "assumed-server", args: [2, "zk-2.log"] },
  ]);
});
