import { expect, test } from "vitest";
import {
  findEmbeddedFiles,
  hasErrorLine,
  hasMultipleConfigs,
  hasSurroundingText,
} from "../../../../src/real-ensembles/diagnose/evidence/pasted-text/embedded-files.ts";
import { logLine, on, paste } from "./paste.ts";

const fence = "```";
const two = ["tickTime=2000", "dataDir=/d"];
const three = [...two, "clientPort=2181"];
const members = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888:participant`);
const memberMessage = `${logLine} server.4=zk4:2888:3888`;
const find = (lines: string[]) => findEmbeddedFiles(paste(...lines));

test.each<[string, string[], number[]]>([
  ["three common settings", ["My file:", ...two, "", "# port", "clientPort=2181"], [2]],
  ["two common settings", [...two, "x=1"], []],
  ["text between settings", [...two, "and also", "clientPort=2181"], []],
  ["a file name", ["$ cat zoo.cfg", "tickTime=2000"], [2]],
  ["a here-document", ["cat > zoo.cfg <<EOF", "tickTime=2000"], [2]],
  ["a file name in a sentence", ["Yesterday somebody deleted zoo.cfg by mistake", "tickTime=2000"], []],
  ["two file names", ["a.cfg b.cfg", "tickTime=2000"], []],
  ["a file name above a code block", ["zoo.cfg:", fence, "tickTime=2000", fence, "dataDir=/d"], [3]],
  ["headings that look like comments", ["# zk1/zoo.cfg", "tickTime=2000", "# zk2/zoo.cfg", "dataDir=/d"], [2, 4]],
  ["a host's code block", ["zk1:", fence, ...two, fence], [3]],
  ["a code block without a host", [fence, ...two, fence], []],
  ["the start of a host's code block", ["zk1:", fence, ...two, "and so on", fence], []],
  ["a repeated key", [...three, ...three], [1, 4]],
  ["repeated servers", [...members, ...members], [1]],
  ["servers on one line", [members.join(" ")], [1]],
  ["a quoted email", three.map((line) => `> ${line}`), [1]],
  ["line numbers", three.map((line, index) => `${index + 1}  ${line}`), [1]],
  ["other numbers", three.map((line) => `7  ${line}`), []],
  ["a logged member list", [memberMessage, ...members], []],
  ["a log that begins in a member list", ["", ...members, logLine], []],
  ["servers between text and a log", ["My list:", ...members, logLine], [2]],
  ["settings above a log", [...members, ...two, logLine], [1]],
  ["servers well below a logged list", [memberMessage, logLine, logLine, logLine, ...members], [5]],
])("configurations are found by their first line: %s", (_, lines, firstLines) => {
  expect(find(lines)).toMatchObject(firstLines.map((line) => ({ kind: "config", line })));
  expect(hasMultipleConfigs(lines.join("\n"))).toBe(firstLines.length > 1);
});

test.each([
  [
    "Note: see\n  version: 3\n\n  services:\n    zk: {}\n  any ideas?",
    "compose",
    "\nversion: 3\n\nservices:\n  zk: {}",
  ],
  ["services:\n\ta: 1\n  b: 2\n\tc: 3", "compose", "services:\n  a: 1\n  b: 2\n  c: 3"],
  ["{oops}\napiVersion: v1\nkind: Pod\n$ ls", "manifest", "\napiVersion: v1\nkind: Pod"],
  ['$ kubectl get\n{\n"kind": "Pod"} \n$ ls', "manifest", '\n{\n"kind": "Pod"} '],
  ["{kind: Pod}", "manifest", "{kind: Pod}"],
])("the YAML in %j is cut out with its line numbers", (pasted, kind, text) => {
  expect(find([pasted])).toMatchObject([{ kind, text }]);
});

test.each([
  ["Server 2 zoo.cfg:", { path: "zoo.cfg", host: expect.stringContaining("2"), isPod: false }],
  ["$ kubectl exec zk-0 -- cat /conf/zoo.cfg", { path: "/conf/zoo.cfg", host: "zk-0", isPod: true }],
  [`${on("zk1", "cat zoo.cfg")}\n2`, { path: "zoo.cfg", host: "zk1" }],
])("the heading %j names a configuration's file and host", (heading, shown) => {
  expect(find([heading, ...three])).toMatchObject([{ shown }]);
});

const missing = "cat: myid: No such file or directory";

test.each<[string, string[], string[]]>([
  ["below a heading", ["7", "myid:", "", fence, "2", "3"], ["2"]],
  ["directly below a heading", ["myid:", " 2 "], ["2"]],
  ["not far below a heading", ["myid:", "", "", "", "2"], []],
  ["not below another file's name", ["zoo.cfg:", "2"], []],
  ["below a tool's notice", ["$ cat myid", "Warning: new key", "2"], ["2"]],
  [
    "as missing, until its host shows it",
    [on("a", "cat myid"), missing, on("b", "cat myid"), missing, on("b", "cat myid"), "2"],
    [missing, "2"],
  ],
  ["each time it is printed", ["$ cat myid", "1", "$ cat myid", "2"], ["1", "2"]],
  ["not from several lines of text", ["$ cat myid", "some", "text"], []],
  ["not from the next prompt", ["$ cat myid", "$ ls"], []],
  ["not from a loop with too few results", ["$ for h in a b; do ssh $h cat myid; done", "1"], []],
  [
    "from a loop that prints numbers",
    ["$ for i in 1 2 3; do echo $i; ssh zk$i cat myid; done", "1", "2", "2", "5", "3", "failed"],
    ["2", "5"],
  ],
  ["for each host, until other text", ["$ pdsh cat myid", " zk1: 1", "some text", "zk2: 2"], ["1"]],
])("a myid is read %s", (_, lines, ids) => {
  expect(find(lines).map(({ text }) => text)).toEqual(ids);
});

test("a log line, markup, a prompt or a command shows that settings were pasted", () => {
  const signs = [logLine, fence, on("zk1", "ls"), "cat zoo.cfg", "cat > zoo.cfg <<EOF"];
  expect([...signs, "# a comment"].filter((line) => hasSurroundingText(`${line}\ntickTime=2000`))).toEqual(signs);
});

test("an error next to settings is noticed, unless it is a comment or a value", () => {
  const errors = ["java.io.IOException", "ERROR: failed", "  Invalid config, exiting abnormally"];
  const others = ["# ERROR here", "level=ERROR only", "some text"];
  expect([...errors, ...others].filter((line) => hasErrorLine(`tickTime=2000\n${line}`))).toEqual(errors);
});

test("the logs of Kafka and the garbage collector keep only connect strings and pauses", () => {
  const kept = ["\tzookeeper.connect = a:2181,b:2181", "[0.5s][info][gc] Pause Full 5000ms"];
  const others = ["[2026-11-22 10:00:00,000] INFO started", "\tlog.dir = /d", "[0.5s][info][gc] Using G1"];
  expect(paste(...others, ...kept).withoutLogLines.lines).toEqual(["", "", "", ...kept]);
});
