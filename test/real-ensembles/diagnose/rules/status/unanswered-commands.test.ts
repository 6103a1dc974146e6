import { configWith, terminal } from "../../support/case-inputs.ts";
import { testInputs } from "../../support/near-misses.ts";
import { notServing } from "../../support/small-ensembles.ts";

const asks = (host: string, answer = "Ncat: Connection refused.") => `$ echo srvr | nc ${host} 2181\n${answer}`;
const timedOut = "Ncat: Connection timed out.";

testInputs("no-answer", [
  [
    "a minority is left",
    { ...terminal(asks("zk2"), asks("zk3")), ...notServing(1) },
    { severity: "error", left: { sids: [1], need: 2, of: 3 } },
  ],
  ["a quorum is left", { ...terminal(asks("zk2")), ...notServing(1) }, { severity: "warning", left: undefined }],
  [
    "a host is unknown",
    { ...terminal(asks("zk2"), asks("zk3"), asks("other")), ...notServing(1) },
    { left: undefined },
  ],
  [
    "only one of two hosts times out",
    terminal(asks("zk2"), asks("zk3", timedOut)),
    { severity: "warning", blocked: false },
  ],
]);

const leaderServes = (value: string) => ({ ...configWith(`leaderServes=${value}`), ...notServing(1) });
const statusFails = ["[root@zk1 ~]# zkServer.sh status", "Error contacting service. It is probably not running."];
const listens = (host: string, port: number) => [
  `[root@${host} ~]# netstat -lnt`,
  `tcp        0      0 0.0.0.0:${port}     0.0.0.0:*        LISTEN`,
];
testInputs("not-serving", [
  ["the server may be a leader that does not serve", leaderServes("no"), { severity: "note" }],
  ["a leader would serve", leaderServes("yes"), { severity: "error" }],
  ["two servers cannot both be that leader", { ...leaderServes("no"), ...notServing(2) }, { severity: "error" }],
  ["the election port is open", terminal(...statusFails, ...listens("zk1", 3888)), { isUp: true }],
  [
    "only other ports are open",
    terminal(...statusFails, ...listens("zk1", 22), ...listens("zk2", 3888)),
    { isUp: false },
  ],
]);

testInputs("command-blocked", [
  [
    "a user's command is refused",
    terminal("$ echo mntr | nc zk1 2181", "mntr is not executed because it is not in the whitelist."),
    { commands: ["mntr"], probed: false },
  ],
]);
