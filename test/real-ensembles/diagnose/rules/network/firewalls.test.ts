import { looking, repeatedRefusals, serverLog, srvr, terminal } from "../../support/case-inputs.ts";
import { losesLeader } from "../../support/ensemble-logs.ts";
import { type LogEntry, notificationEntry, timedOutEntry } from "../../support/log-builder.ts";
import { testInputs } from "../../support/near-misses.ts";
import { notServing } from "../../support/small-ensembles.ts";

const opens = (ports: string) => ["[root@zk2 ~]# firewall-cmd --list-ports", ports];
const state = (host: string, answer: string) => [`[root@${host} ~]# firewall-cmd --state`, answer];
const timeouts = (...peers: number[]) =>
  [1, 20, 40].flatMap((seconds) => peers.map((peer) => timedOutEntry(seconds, peer)));
const input = (lines: string[], ...entries: LogEntry[]) => ({
  ...terminal(...lines),
  ...serverLog(1, looking, ...entries),
});
const cannotFollow = (leader: number): LogEntry[] => [
  notificationEntry(1, leader, "LEADING"),
  [1, "FOLLOWING"],
  losesLeader(9, "java.net.NoRouteToHostException: No route to host"),
];

testInputs("firewalled", [
  [
    "a closed port and timeouts",
    input(opens("2888/tcp"), ...timeouts(2)),
    { severity: "error", basis: "observed", ports: [3888], callers: [1], peers: [2] },
  ],
  ["open ports and timeouts", input(opens("2888/tcp 3888/tcp"), ...timeouts(2))],
  [
    "unknown rules and timeouts",
    input(state("zk2", "running"), ...timeouts(2, 3)),
    { basis: "inferred", peers: [2, 3] },
  ],
  [
    "another peer has no firewall",
    input([...state("zk2", "running"), ...state("zk3", "not running")], ...timeouts(2, 3)),
    { sids: [2], peers: [2] },
  ],
  ["only another host times out", input(state("zk2", "running"), ...timeouts(3))],
  ["a refusal has passed the firewall", input(opens("2181/tcp"), ...repeatedRefusals(2))],
  ["votes pass the firewall", input(opens("2181/tcp"), notificationEntry(1, 2))],
  ["the host serves", terminal(...opens("2181/tcp"), srvr("zk2", "follower"))],
  [
    "the host does not serve",
    { ...terminal(...opens("2181/tcp")), ...notServing(2) },
    { severity: "error", callers: [] },
  ],
  [
    "the leader's quorum port is closed",
    input(opens("3888/tcp"), ...cannotFollow(2)),
    { severity: "error", callers: [1], peers: [] },
  ],
  ["the leader's ports are open", input(opens("2888/tcp 3888/tcp"), ...cannotFollow(2))],
  ["the leader is on another host", input(opens("3888/tcp"), ...cannotFollow(3)), { severity: "warning", callers: [] }],
]);
