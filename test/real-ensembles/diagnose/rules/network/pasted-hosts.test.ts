import { composeFile, officialServices, serverLines } from "../../support/compose-builder.ts";
import { testInputs } from "../../support/near-misses.ts";

const config = `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\n${serverLines().replaceAll(" ", "\n")}\n`;
const others = "::1 localhost ip6-localhost\n\n# ensemble\n192.0.2.11 zk1\n192.0.2.13 zk3\n";
const pasted = (lines: string) => ({ "zoo.cfg": config, "notes.txt": `My hosts file:\n\n${lines}` });
const wrong = `127.0.0.1 localhost zk2\n${others}`;
const reported = { severity: "error", sids: [2], addresses: ["zk2/127.0.0.1"] };
const leading = [
  "QuorumPeer@1549] - LEADING",
  "Leader@1519] - Have quorum of supporters, sids: [[1, 2]]; starting up and setting last processed zxid: 0x100000000",
]
  .map((text) => `2026-03-02 10:00:01,000 [myid:2] - INFO  [QuorumPeer[myid=2]:${text}\n`)
  .join("");

testInputs("loopback", [
  ["a hosts file follows a prompt", pasted(`[root@zk2 ~]# cat /etc/hosts\n${wrong}`), reported],
  ["a hosts file follows a command without a host", pasted(`$ cat /etc/hosts\n${wrong}`), reported],
  ["a hosts file follows only prose", pasted(wrong), reported],
  ["the host has a long name too", pasted(wrong.replace("zk2", "zk2.example.org zk2")), reported],
  [
    "two hosts files follow each other",
    pasted(`${wrong}And:\n${wrong.replace(/zk[12]/g, (name) => (name === "zk1" ? "zk2" : "zk1"))}`),
    { sids: [1, 2] },
  ],
  ["a hosts file follows a zoo.cfg in one text", { "notes.txt": `${config}\n${wrong}` }, reported],
  ["a hosts file is the only input", { "notes.txt": wrong }, { severity: "warning", unlisted: true }],
  ["the only input has a name that is unlike the others", { "notes.txt": wrong.replace("zk2", "ubuntu") }],
  ["the hosts file is right", pasted(wrong.replace(" zk2", "\n192.0.2.12 zk2"))],
  ["the real address comes first", pasted(`192.0.2.12 zk2\n${wrong}`)],
  ["the loopback line is a comment", pasted(`127.0.0.1 localhost\n#${wrong}`)],
  ["the prompt shows another host", pasted(`[root@zk1 ~]# cat /etc/hosts\n${wrong}`)],
  ["all servers are on one machine", pasted("127.0.0.1 localhost\n127.0.0.1 zk1 zk2 zk3\n192.0.2.1 db\n")],
  ["one line stands alone", pasted(`127.0.0.1 zk2\nwas suggested for /etc/hosts, but I have:\n${others}`)],
  ["the server on that host is serving", { ...pasted(wrong), "zk2.log": leading }],
  ["the servers are containers", { ...composeFile(officialServices()), "notes.txt": wrong }],
]);
