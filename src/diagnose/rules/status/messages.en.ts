/** English messages of the status rules. */

import { list, plural, pluralForm, servers } from "../../../locales/en/grammar.ts";
import { noRouteHint, Servers, timeOf, verb } from "../../phrases/en/common.ts";
import { nameServers, oneAtATime } from "../../phrases/en/procedures.ts";
import type { Messages } from "../../phrases/messages.ts";
import { chartValue, commandsFor } from "../../phrases/shared/containers.ts";

const roles: Readonly<Record<string, string>> = {
  leader: "is the leader",
  follower: "is a follower",
  observer: "is an observer",
  standalone: "is stand-alone",
  "read-only": "is read-only: it has no leader",
};

/** Returns the fix for a server whose own log does not say why it rejects clients. */
function notServingFix(name: string, restartedAt: string | undefined): string {
  return restartedAt === undefined
    ? `These lines do not show why. Check whether ${name} has a leader (echo srvr | nc HOST 2181), and add the logs of the other servers.`
    : `At ${timeOf(restartedAt)}, ${name} restarted without logging an error. Check whether the process was killed, for example for lack of memory (dmesg), and whether a large snapshot makes the start slow. Add the logs of the other servers.`;
}

export const messages: Messages<
  | "answer"
  | "command-blocked"
  | "commands-closed"
  | "followers-missing"
  | "no-answer"
  | "not-ready"
  | "not-serving"
  | "probed"
> = {
  answer: {
    what: ({ answers }) => {
      const whoOf = ({ sid, host }: (typeof answers)[number]) => (sid === null ? host || "a server" : `S${sid}`);
      const alive = answers.filter(({ mode }) => mode === "alive").map(whoOf);
      const told = answers
        .filter(({ mode }) => mode !== "alive")
        .map((answer) => {
          const { mode, zxid, leader, mute } = answer;
          const who = whoOf(answer);
          if (mute) return `${who} is the leader, which serves no clients (leaderServes=no)`;
          return `${who} ${mode === "follower" && leader !== null ? `follows S${leader}` : (roles[mode] ?? mode)}${zxid === null ? "" : ` (zxid ${zxid})`}`;
        });
      const run = `${list(alive)} ${pluralForm(alive, "runs", "run")} (imok), which is no word of a leader`;
      const parts = [...(told.length > 0 ? [list(told)] : []), ...(alive.length > 0 ? [run] : [])];
      return `By ${pluralForm(answers, "its own answer", "their own answers")} ${parts.join("; ")}.`;
    },
    effect: () => "That holds for the moment of the answer.",
    cure: () => "To see what happened before, give the logs of all servers.",
  },
  "command-blocked": {
    what: ({ sids, commands }) =>
      `${sids.length === 0 ? "The servers refuse" : `${Servers(sids)} ${verb(sids, "refuses", "refuse")}`} the four-letter ${pluralForm(commands, "word", "words")} ${list(commands)}.`,
    effect: ({ probed }) =>
      probed
        ? "A liveness probe that asks so fails though all is well, and the server is restarted each time."
        : "Monitoring that asks so gets no answer, and may take a healthy server for dead.",
    cure: ({ commands, variable }) =>
      variable
        ? `Set ${commandsFor(variable, commands)} ${variable === chartValue ? "in the values of the chart, and apply them (helm upgrade)" : "in the environment of each server, and recreate the containers one at a time, keeping their data volumes (docker compose up -d SERVICE, kubectl apply)"}.`
        : `Add ${list(commands)} to 4lw.commands.whitelist in the zoo.cfg of each server and restart the servers ${oneAtATime}, or ask ${commands.includes("srvr") ? "" : "srvr, which is allowed by default, or "}the AdminServer.`,
  },
  "commands-closed": {
    what: ({ allowed }) =>
      `4lw.commands.whitelist ${allowed.length === 0 ? "is empty" : `lists only ${list(allowed)}`}, so mntr is not allowed.`,
    effect: () =>
      "Monitoring that uses mntr gets no metrics. The srvr command is always allowed, and shows the leader.",
    cure: () => "If you need the metrics, add mntr to 4lw.commands.whitelist, or use the AdminServer.",
  },
  "followers-missing": {
    what: ({ sids, host, synced, voters }) => {
      const who = sids.length > 0 ? `Leader ${servers(sids)}` : host === "" ? "The leader" : `Leader ${host}`;
      return `${who} has ${plural(synced, "follower")} in step, of ${voters - 1}.`;
    },
    effect: ({ synced, voters }) => {
      const spare = synced + 1 - (Math.floor(voters / 2) + 1);
      return spare > 0 ? `${spare} more may fail.` : "The next failure stops the ensemble.";
    },
    cure: () => "Ask each of the others (echo srvr | nc HOST 2181), and see the log of those that do not follow.",
  },
  "no-answer": {
    what: ({ sids, hosts, ports, left }) =>
      `${left ? `No quorum: only ${left.sids.length} of ${left.of} servers ${pluralForm(left.sids, "runs", "run")}, and ${left.need} are needed. ` : ""}Nobody answers at ${ports.length === 0 ? "the client port" : `${pluralForm(ports, "port", "ports")} ${list(ports.map(String))}`} of ${sids.length > 0 ? servers(sids) : hosts.length > 0 ? list(hosts) : "a server"}.`,
    effect: ({ sids, left }) =>
      left
        ? `There is no leader, and ${servers(left.sids)} ${pluralForm(left.sids, "serves", "serve")} nobody.`
        : `Either ${sids.length > 1 ? "they do" : "it does"} not run, or the port is another one, or blocked.`,
    cure: ({ sids, blocked, left }) =>
      blocked && sids.length > 0
        ? noRouteHint(sids)
        : left
          ? `Start ${servers(sids)}; where one ends at once, the end of its log says why. Leave the server lines as they are: the others may have newer data.`
          : "See whether the process runs there, which ports its zoo.cfg has, and the last lines of its log.",
  },
  "not-ready": {
    what: ({ sids, hosts }) => {
      const all = [...sids.map((sid) => `S${sid}`), ...hosts];
      const run = all.length > 1 ? "run, but are" : "runs, but is";
      return `${hosts.length > 0 ? list(all) : Servers(sids)} ${run} not ready.`;
    },
    effect: () => "No clients are sent there.",
    cure: () =>
      "Its log says why: as a rule it finds no leader. Give the logs of all servers: kubectl logs --tail=-1 POD, or docker logs CONTAINER.",
  },
  "not-serving": {
    what: ({ sids, isUp, hosts }) => {
      const all = [...sids.map((sid) => `S${sid}`), ...hosts];
      const who = hosts.length > 0 ? list(all) : Servers(sids);
      const isOne = all.length < 2;
      return isUp
        ? `${who} ${isOne ? "tells clients that it does" : "tell clients that they do"} not serve.`
        : `${who} ${isOne ? "does" : "do"} not serve, or not even run: zkServer.sh gets no answer.`;
    },
    effect: () => "Clients there are turned away.",
    cure: ({ isUp, sids, first, restartedAt }) =>
      first
        ? notServingFix(nameServers(sids), restartedAt)
        : isUp
          ? "See its log: it has no leader, still starts, or leads with leaderServes=no."
          : "See whether it runs: jps shows QuorumPeerMain. If it does, it finds no leader: more than half of the servers must run, and it must reach them. If not, the end of its log (logs/zookeeper-*.out) says why. Give that log, too.",
  },
  probed: {
    what: ({ sids, ports }) =>
      ports.includes("client")
        ? `${Servers(sids)} ${verb(sids, "logs", "log")} a NullPointerException for each connection of a client while there is no leader.`
        : `Something connects to the ${list(ports)} ${pluralForm(ports, "port", "ports")} of ${servers(sids)} and hangs up without a word: a health check, a load balancer, monitoring or a port scanner.`,
    effect: ({ sids, ports }) =>
      ports.includes("client")
        ? "Such a connection hangs: a health check there fails until there is a leader."
        : `Each time an exception is logged; elections and clients take no harm.${ports.includes("quorum") ? ` Only a leader listens at the quorum port: ${servers(sids)} led then.` : ""}`,
    cure: ({ ports }) =>
      ports.includes("client")
        ? "This is probably ZOOKEEPER-3988, a bug of the Netty server in 3.6.0 to 3.6.3 and 3.7.0. Upgrade to 3.6.4, 3.7.1 or later. If clients do not use TLS, you can instead set serverCnxnFactory=org.apache.zookeeper.server.NIOServerCnxnFactory."
        : "None is needed. For quiet logs let a load balancer have the client port alone, and not 2888 and 3888; a health check may ask the AdminServer (from 3.5): http://HOST:8080/commands/ruok.",
  },
};
