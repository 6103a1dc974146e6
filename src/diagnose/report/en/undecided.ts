/** Why it cannot be said whether all is well, and how to get what is missing. */

import { list, pluralForm, servers } from "../../../locales/en/grammar.ts";
import type { Doubt, Leadership } from "../../model/diagnosis.ts";
import { serverLogLocations, verb } from "../../phrases/en/common.ts";

const whole =
  "kubectl logs --tail=-1 POD (with -l alone kubectl gives the last 10 lines), docker compose logs --no-color, or the log files";

/** Two sentences: what is not known, and the way to it. */
export function doubtText(
  doubt: Doubt,
  { leader, elected, following, unlogged }: Leadership,
): { why: string; get: string } {
  const others = unlogged.length === 0 ? "all servers" : servers(unlogged);
  switch (doubt.why) {
    case "few-lines":
      return {
        why: `These look like the last ${doubt.lines === 1 ? "line" : `${doubt.lines ?? "few"} lines`} of each log: nothing is wrong in them, but they do not show who leads.`,
        get: `Give the whole logs: ${whole}.`,
      };
    case "excerpt":
      return {
        why: `${elected === null ? "" : `S${elected} is elected. `}Nothing is wrong in these lines, but others are left out between them, which may tell more.`,
        get: `Give the whole logs: ${whole}.`,
      };
    case "one-view":
      if (following.length === 0) {
        return {
          why: `S${doubt.leader} leads, but loses its followers as its log ends.`,
          get: `Give the logs of ${others}, too: ${whole}.`,
        };
      }
      return {
        why: `${servers(following)} ${doubt.leader === null ? `${pluralForm(following, "has", "have")} a leader` : `${pluralForm(following, "follows", "follow")} S${doubt.leader}`}; whether a quorum does is not shown.`,
        get: `Give the logs of ${others}, too: ${whole}.`,
      };
    case "election":
      return {
        why:
          elected === null
            ? "An election goes on, or has only just ended, as the logs end."
            : `S${elected} is elected, and nothing is wrong up to there; the logs end before a quorum is shown to follow it.`,
        get: `Give the logs of ${others} until now: ${whole}.`,
      };
    case "no-log":
      return {
        why: "The server writes no log: it finds no configuration for one.",
        get: "Put log4j.properties (up to 3.7) or logback.xml (from 3.8) of the release into the folder of zoo.cfg, start with zkServer.sh, and give the log that it writes then. Until then ask each server: echo srvr | nc HOST 2181.",
      };
    case "joining":
      return {
        why: `${leader === null ? "There is a leader" : `S${leader} leads`}, and ${servers(doubt.sids)} still ${verb(doubt.sids, "looks", "look")} for one as the logs end.`,
        get: `Ask ${servers(doubt.sids)} in a minute (zkServer.sh status), or give the rest of the logs: ${whole}.`,
      };
    case "awaited":
      return {
        why: `${leader === null ? "There is a leader" : `S${leader} leads`}, but the logs were cut off soon after the start, when ${servers(doubt.sids)} could not be reached yet.`,
        get: `Ask ${servers(doubt.sids)} (zkServer.sh status), or give the rest of the logs: ${whole}.`,
      };
    case "served":
      return {
        why: "The server runs: a client got a session from it at last. Whether it is one of several, and who leads, is not shown.",
        get: "Ask it: zkServer.sh status, or echo srvr | nc HOST 2181.",
      };
    case "starting":
      return {
        why: "The log ends while the server starts, and nothing is wrong up to there.",
        get: `If more follows, give it, too: ${whole}. If nothing does for a minute, see what the server waits for (jstack PID): often a name server, a slow disk, or random numbers (-Djava.security.egd=file:/dev/./urandom).`,
      };
    case "no-states":
      return {
        why: "The logs do not say who leads: they have warnings alone, or begin later.",
        get: `Ask each server (echo srvr | nc HOST 2181), or give whole logs of level INFO: ${whole}.`,
      };
    case "times":
      return {
        why: "The logs are of different times, and do not show together who led.",
        get: `Give the logs of all servers from the same time: ${whole}.`,
      };
    case "client":
      return {
        why: "This is the log of a client: it shows whether servers answer, but not why they do not.",
        get: `Give the logs of the ZooKeeper servers: ${whole}.`,
      };
    case "answers":
      return {
        why: "There is nothing here but what is said of servers at one moment, and it shows no leader with a quorum.",
        get: `Give the answers of all servers, or their logs: ${whole}.`,
      };
    case "machines":
      return {
        why:
          doubt.leader === null
            ? "This shows the machines (processes, ports, firewalls), and nothing in it is wrong; who leads it does not show."
            : `Nothing is wrong with these ports. ${doubt.leader} leads, since only a leader listens on the quorum port (2888); whether the others follow they do not show.`,
        get: `Ask each server (zkServer.sh status), or give its log: ${whole}.`,
      };
    case "supervisor":
      return {
        why: `This is the log of ${doubt.by}, which starts and watches ZooKeeper${doubt.serves ? ", and says that it serves" : ""}; who leads it does not show.`,
        get: `Give ZooKeeper's own log (${serverLogLocations[doubt.by]}), or ask each server: echo srvr | nc HOST 2181.`,
      };
    case "data":
      return {
        why: "Nothing is wrong in these files of a data directory, but they do not show whether the servers run, or who leads.",
        get: `Ask each server (zkServer.sh status), or give its log: ${whole}.`,
      };
    case "unread":
      return {
        why: `Nothing is wrong in the configuration, but ${list(doubt.files)} ${doubt.files.length === 1 ? "was" : "were"} not understood, and may say otherwise.`,
        get: "Ask each server how it is (zkServer.sh status), or give its log.",
      };
    case "mixed":
      return {
        why: `These are logs of ${doubt.groups.length} ensembles: ${list(doubt.groups.map(([first]) => `${first} …`))}.`,
        get: `Diagnose each by itself: ${list(doubt.groups.map((files) => `zk-elect diagnose ${files.join(" ")}`))}.`,
      };
  }
}
