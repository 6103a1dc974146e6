import { configWith, followerEntries, looking, serverLog, srvr, terminal } from "../../support/case-inputs.ts";
import { type LogEntry, refusedEntry } from "../../support/log-builder.ts";
import { testRule } from "../../support/test-rule.ts";

const pod = (age: string) => terminal("$ kubectl get pods", `zk-1  0/1  Running  0  ${age}`);
const mntr = (synced: number) => ({
  "mntr.txt": `$ echo mntr | nc zk2 2181\nzk_version\t3.6.3\nzk_server_state\tleader\nzk_synced_followers\t${synced}\nzk_quorum_size\t5\n`,
});
const hangsUp = [20, 30, 40].map(
  (seconds): LogEntry => [seconds, "Exception reading or writing challenge", "java.io.EOFException"],
);
const notServing = "$ echo srvr | nc zk1 2181\nThis ZooKeeper instance is not currently serving requests";
const refusedConnection = "$ echo srvr | nc zk2 2181\nnc: connect to zk2 port 2181 (tcp) failed: Connection refused";

testRule("not-serving", {
  valid: [{ name: "the server answers as a follower later", files: terminal(notServing, srvr("zk1", "follower")) }],
  invalid: [
    {
      name: "the server answers that it is not serving",
      files: terminal(notServing),
      finding: { severity: "error", sids: [1], isUp: true, evidence: ["paste.txt:2"] },
    },
  ],
});

testRule("command-blocked", {
  valid: [
    {
      name: "the server executes the command",
      files: serverLog(1, ...followerEntries, [9, "Processing mntr command from /10.0.0.9:5000"]),
    },
  ],
  invalid: [
    {
      name: "the command is not on the whitelist",
      files: serverLog(1, ...followerEntries, [9, "Command mntr is not executed because it is not in the whitelist."]),
      finding: { severity: "warning", sids: [1], commands: ["mntr"] },
    },
  ],
});

testRule("not-ready", {
  valid: [{ name: "the pod has only just started", files: pod("12s") }],
  invalid: [
    {
      name: "the pod is not ready after an hour",
      files: pod("1h"),
      finding: { severity: "error", sids: [2], evidence: ["paste.txt:2"] },
    },
  ],
});

testRule("followers-missing", {
  valid: [{ name: "all four followers are synchronized", files: mntr(4) }],
  invalid: [
    {
      name: "two of four followers are synchronized",
      files: mntr(2),
      finding: { severity: "warning", sids: [2], synced: 2, voters: 5 },
    },
  ],
});

testRule("no-answer", {
  valid: [{ name: "the server answers a later request", files: terminal(refusedConnection, srvr("zk2", "follower")) }],
  invalid: [
    {
      name: "one server refuses the connection",
      files: terminal(srvr("zk1", "leader"), refusedConnection, srvr("zk3", "follower")),
      finding: { severity: "warning", sids: [2] },
    },
  ],
});

testRule("answer", {
  valid: [{ name: "the response shows no role", files: terminal(notServing) }],
  invalid: [
    {
      name: "a server answers with its role",
      files: terminal(srvr("zk2", "follower")),
      finding: { severity: "note", answers: [{ sid: 2, mode: "follower" }] },
    },
  ],
});

testRule("commands-closed", {
  valid: [
    { name: "the whitelist allows all commands", files: configWith("4lw.commands.whitelist=*") },
    { name: "the whitelist has mntr after a space", files: configWith("4lw.commands.whitelist=ruok, mntr") },
  ],
  invalid: [
    {
      name: "the whitelist allows only ruok",
      files: configWith("4lw.commands.whitelist=ruok"),
      finding: { severity: "note", allowed: ["ruok"] },
    },
  ],
});

testRule("probed", {
  valid: [
    {
      name: "the ensemble has a real fault",
      files: serverLog(1, looking, ...hangsUp, refusedEntry(41, 2), refusedEntry(55, 2)),
    },
  ],
  invalid: [
    {
      name: "health checks connect to the election port",
      files: serverLog(1, ...followerEntries, ...hangsUp),
      finding: { severity: "note", sids: [1], ports: ["election"], count: 3 },
    },
  ],
});
