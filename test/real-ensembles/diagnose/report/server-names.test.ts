/** Tests that a server is reported by its name if its id is known only from that name. */
import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";

const loadFailureLog = `2026-01-30 06:11:20,733 [myid:] - ERROR [main:o.a.z.s.q.QuorumPeer@1210] - Unable to load database on disk
java.io.IOException: The current epoch, 5, is older than the last zxid, 25769803802
`;
const pods = `NAME   READY   STATUS             RESTARTS     AGE
zk-0   1/1     Running            3 (2d ago)   9d
zk-1   0/1     CrashLoopBackOff   41 (3m ago)  9d
zk-2   1/1     Running            0            9d
`;

async function readNamesAndHeadings(files: Record<string, string>): Promise<{ names: string; heads: string[] }> {
  const args = ["diagnose", ...Object.keys(files)];
  const { names } = JSON.parse((await run([...args, "--json"], { files })).out) as {
    names: { sid: number; name: string }[];
  };
  const { out } = await run(args, { files });
  const heads = out.split("\n\n").map((part) => part.split(":")[0] ?? "");
  return { names: names.map(({ sid, name }) => `${sid} ${name}`).join(), heads: heads.slice(0, -1) };
}

const loadFailureHeading = (name: string) => `${name} cannot load its data`;

sampleEach([
  ["only a file name, which may be a pod name", { "zk-1.log": loadFailureLog }, "1 zk-1", "zk-1"],
  ["a file name and a list of pods", { "pods.txt": pods, "zk-1.log": loadFailureLog }, "2 zk-1,1 zk-0,3 zk-2", "zk-1"],
  [
    "a log below its kubectl logs command",
    { a: `${pods}$ kubectl logs zk-1\n${loadFailureLog}` },
    "2 zk-1,1 zk-0,3 zk-2",
    "zk-1",
  ],
  ["a log below a command without a prompt", { a: `oc logs a-zk-2 -n one\n${loadFailureLog}` }, "3 a-zk-2", "a-zk-2"],
  [
    "a container prefix",
    { a: loadFailureLog.replaceAll(/^/gm, "zoo2  | ").replace(/zoo2 {2}\| $/, "") },
    "2 zoo2",
    "zoo2",
  ],
  ["a folder name", { "node3/zookeeper.log": loadFailureLog }, "3 node3", "node3"],
])("a server whose id comes only from a name is reported by that name: %s", async (_, files, names, name) => {
  expect(await readNamesAndHeadings(files as Record<string, string>)).toEqual({
    names,
    heads: [loadFailureHeading(name)],
  });
});

test("a server is reported by its id if a log line has that id", async () => {
  expect(await readNamesAndHeadings({ "zk-1.log": loadFailureLog.replace("[myid:]", "[myid:2]") })).toEqual({
    names: "",
    heads: [loadFailureHeading("S2")],
  });
});

test("a logged id confirms the ids of servers with similar names", async () => {
  const files = { "zk-1.log": loadFailureLog.replace("[myid:]", "[myid:1]"), "zk-3.log": loadFailureLog };
  expect((await readNamesAndHeadings(files)).names).toBe("");
});

test("pods with the same number in different namespaces are both named", async () => {
  const { heads } = await readNamesAndHeadings({
    a: `kubectl logs a-zk-0 -n a\n${loadFailureLog}kubectl logs b-zk-0 -n b\n${loadFailureLog}`,
  });
  expect(heads[0]).toBe(loadFailureHeading("a-zk-0/b-zk-0"));
});

test("a server that does not start is listed before one that was killed and runs again", async () => {
  const killed = "$ kubectl describe pod zk-0\n      Reason:       OOMKilled\n    Restart Count:  3\n";
  const { heads } = await readNamesAndHeadings({ a: `${pods}$ kubectl logs zk-1\n${loadFailureLog}${killed}` });
  expect(heads).toEqual([
    loadFailureHeading("zk-1"),
    "Server zk-0 was killed for using too much memory, and restarted 3 times.\n  a",
  ]);
});
