/** Tests myid values of one or more hosts in the output of a shell command. */

import { expect, test } from "vitest";
import { Document } from "../../../../src/real-ensembles/diagnose/evidence/pasted-text/document.ts";
import { readPrintedMyids } from "../../../../src/real-ensembles/diagnose/evidence/pasted-text/printed-myids.ts";
import { run } from "../../../cli/fake-io.ts";

const parseMyids = (text: string) =>
  readPrintedMyids(new Document("paste.txt", text)).map(({ line, text: id, host = "" }) => `${line} ${host} ${id}`);

test.each([
  [
    "a loop",
    "$ for i in 0 1; do kubectl exec -ti zk-$\u007bi} -c zk cat /data/myid; done\n1\n2\n",
    ["2 zk-0 1", "3 zk-1 2"],
  ],
  [
    "a loop that prints each host name",
    '$ for i in 0 1; do echo "myid zk-$i";kubectl exec zk-$i -- cat /data/myid; done\nmyid zk-0\n1\nmyid zk-1\n1\n',
    ["3 zk-0 1", "5 zk-1 1"],
  ],
  ["an ssh loop over a range", "$ for h in zk{1..2}; do ssh $h cat /data/myid; done\n1\n2\n$ ", ["2 zk1 1", "3 zk2 2"]],
  [
    "a loop over seq",
    "$ for i in $(seq 1 2); do docker exec zoo$i cat /data/myid; done\n1\n2\n",
    ["2 zoo1 1", "3 zoo2 2"],
  ],
  ["pdsh", "$ pdsh -w zk[1-2] cat /data/myid\nzk2: 2\nzk1: 1\n", ["2 zk2 2", "3 zk1 1"]],
  ["ansible", '$ ansible zk -a "cat /data/myid"\nzk1 | CHANGED | rc=0 >>\n2\n', ["3 zk1 2"]],
  [
    "tail",
    "$ tail -n +1 /data/zk*/myid\n==> /data/zk1/myid <==\n1\n\n==> /data/zk2/myid <==\n2\n",
    ["3 zk1 1", "6 zk2 2"],
  ],
  [
    "a loop that also prints other files",
    '$ for n in 1 2; do echo "== zk$n"; ssh zk$n "cat /data/myid; grep ^server /conf/zoo.cfg"; done\n== zk1\n1\nserver.1=zk1:2888:3888\n== zk2\n1\nserver.1=zk1:2888:3888\n',
    ["3 zk1 1", "6 zk2 1"],
  ],
  ["a non-numeric value, with a host name before the prompt", "zk1 $ cat /data/myid\nserver.1\n", ["2  server.1"]],
  [
    "a sentence instead of an id",
    "$ cat /data/myid\nthe number of this server\n$ ls\n",
    ["2  the number of this server"],
  ],
  ["an error from cat is ignored", "$ cat /data/myid\ncat: /data/myid: Permission denied\n", []],
  ["prose below a quoted command is ignored", "$ cat /data/myid\nis what I tried.\nThanks\n", []],
  ["a single file without a final line break", "[root@zk1 ~]# cat /data/myid\n1[root@zk1 ~]# exit\n", ["2 zk1 1"]],
])("only the contents of myid files are read from command output: %s", (_, text, expected) => {
  expect(parseMyids(text)).toEqual(expected);
});

test("a duplicate id explains why the unused id is unreachable", async () => {
  const refused =
    "2026-01-30 06:11:20,733 [myid:2] - WARN  [WorkerSender[myid=2]:QuorumCnxManager@588] - Cannot open channel to 3 at election address zk-2/10.0.0.3:3888\njava.net.ConnectException: Connection refused\n";
  const text = `${refused}\n$ for i in 0 1 2; do kubectl exec zk-$i -- cat /data/myid; done\n1\n1\n2\n`;
  const { out } = await run(["diagnose", "a"], { files: { a: text } });
  expect(out).toContain("The id 1 is used twice. It is set in zk-0 and zk-1.");
  expect(out).toMatch(/No\s+server\s+has\s+the\s+id\s+3\./);
  expect(out).toContain("1 problem found");
});
