import { advisedRelease } from "../../../../core/messages/advised-release.en.ts";
import { capitalize, list, plural, pluralForm } from "../../../../core/messages/grammar.en.ts";
import { type Advice, advice, command, numberSteps } from "../../messages/advice.ts";
import type { Messages } from "../../messages/catalog.ts";
import { formatWhitelistSetting, helmWhitelistKey, timeOf } from "../../messages/format.ts";
import { noRouteHint, podRouteHint, verb } from "../../messages/phrases.en.ts";
import { initial, restartInTurn, start } from "../../messages/steps.en.ts";
import { isPodHost } from "../../parse/addresses.ts";

const roles: Readonly<Record<string, string>> = {
  leader: "is the leader",
  follower: "is a follower",
  observer: "is an observer",
  standalone: "is standalone",
  "read-only": "is read-only because it has no leader",
};

function notServingFix(name: string, isOne: boolean, restartedAt: string | undefined): Advice {
  return restartedAt === undefined
    ? advice`These lines do not show the cause. Check whether ${name} ${isOne ? "has" : "have"} a leader (${command("echo srvr | nc HOST 2181")}), and provide the complete logs of all servers.`
    : `At ${timeOf(restartedAt)}, ${name} restarted without logging an error. Check whether the process was killed, for example for lack of memory (dmesg). Also check whether a large snapshot makes startup slow. Provide the logs of the other servers.`;
}

export const messages = {
  answer: {
    what: ({ answers }, names) => {
      const whoOf = ({ sid, host }: (typeof answers)[number]) => (sid === null ? host || "a server" : names.of(sid));
      const alive = answers.filter(({ mode }) => mode === "alive").map(whoOf);
      const roleTexts = answers
        .filter(({ mode }) => mode !== "alive")
        .map((answer) => {
          const { mode, zxid, leader, mute } = answer;
          const who = whoOf(answer);
          if (mute) return `${who} is the leader (it serves no clients, because of leaderServes=no)`;
          return `${who} ${mode === "follower" && leader !== null ? `follows ${names.of(leader)}` : (roles[mode] ?? mode)}${zxid === null ? "" : ` (zxid ${zxid})`}`;
        });
      const run = `The reply "imok" shows that ${list(alive)} ${pluralForm(alive, "is", "are")} running, but not whether there is a leader.`;
      const known = `According to the status output, ${list(roleTexts)}.`;
      return [...(roleTexts.length > 0 ? [known] : []), ...(alive.length > 0 ? [run] : [])].join(" ");
    },
    effect: () => "The status output shows only the state at the moment of the query.",
    fix: () => "To see what happened earlier, provide the logs of all servers.",
  },
  "command-blocked": {
    what: ({ sids, commands }, names) =>
      `${sids.length === 0 ? "The servers refuse" : `${names.opening(sids)} ${verb(sids, "refuses", "refuse")}`} the four-letter ${pluralForm(commands, "word", "words")} ${list(commands)}.`,
    effect: ({ probed }) =>
      probed
        ? "A liveness probe that uses a refused command fails even on a healthy server, so the server is restarted repeatedly."
        : "Monitoring that uses a refused command gets no result, and may report a healthy server as down.",
    fix: ({ commands, variable }) => {
      if (!variable) {
        const orSrvr = commands.includes("srvr") ? "" : ", or the srvr command, which is always allowed";
        return advice`Add ${list(commands)} to 4lw.commands.whitelist in the zoo.cfg of each server.\nThen ${restartInTurn()}.\nTo avoid this change, use the AdminServer if it is enabled${orSrvr}.`;
      }
      const where = variable === helmWhitelistKey ? "the chart's values" : "the environment of each server";
      return `Set ${formatWhitelistSetting(variable, commands)} in ${where}.`;
    },
  },
  "commands-closed": {
    what: ({ allowed }) =>
      `4lw.commands.whitelist ${allowed.length === 0 ? "is empty" : `lists only ${list(allowed)}`}, so mntr is not allowed.`,
    effect: () =>
      "Monitoring that uses mntr gets no metrics. The srvr command is always allowed, and shows the leader.",
    fix: () => "If you need the metrics, add mntr to 4lw.commands.whitelist, or use the AdminServer if it is enabled.",
  },
  "followers-missing": {
    what: ({ sids, host, synced, voters }, names) => {
      const who = sids.length === 0 && host !== "" ? `Leader ${host}` : capitalize(names.leader(sids[0]));
      return `${who} has ${plural(synced, "synchronized follower")}, but should have ${voters - 1}.`;
    },
    effect: ({ mayFail, isLowerBound }) => {
      if (mayFail > 0) return `The ensemble can tolerate ${plural(mayFail, "more failure")}.`;
      return isLowerBound
        ? "With groups or weights, the next failure may stop the ensemble. That depends on which server fails."
        : "If one more voting server fails, the ensemble stops serving clients.";
    },
    fix: () =>
      advice`Check each of the other servers with ${command("echo srvr | nc HOST 2181")}. Read the log of any server that is not a follower.`,
  },
  "no-answer": {
    what: ({ sids, hosts, ports, left }, names) => {
      const port =
        ports.length === 0 ? "the client port" : `${pluralForm(ports, "port", "ports")} ${list(ports.map(String))}`;
      const server = sids.length > 0 ? names.of(sids) : list(hosts) || "a server";
      const silence = `There is no response on ${port} of ${server}.`;
      if (!left) return silence;
      return `No quorum: only ${left.sids.length} of ${left.of} servers ${pluralForm(left.sids, "is", "are")} running, but a quorum needs ${left.need}. ${silence}`;
    },
    effect: ({ sids, left }, names) =>
      left
        ? `There is no leader, so ${names.of(left.sids)} cannot serve clients.`
        : `Either the ${sids.length > 1 ? "servers are" : "server is"} not running, or the port is wrong or blocked.`,
    fix: ({ sids, hosts, blocked, left }, names, { inPods }) => {
      if (blocked && sids.length > 0 && (inPods || hosts.some(isPodHost))) return podRouteHint(names, sids);
      if (blocked && sids.length > 0) return noRouteHint(names, sids);
      if (left)
        return advice`${initial(start(names, sids, `start ${names.of(sids)}`))}. If a server exits immediately, look for the reason at the end of its log. Do not change the server lines, because the stopped servers may have newer data than the running servers.`;
      return "On the host that does not respond, check that ZooKeeper is running. Check which ports are set in zoo.cfg. Then read the end of the server's log.";
    },
  },
  "not-ready": {
    what: ({ sids, hosts }, names) => {
      const run = sids.length + hosts.length > 1 ? "are running, but are" : "is running, but is";
      return `${hosts.length > 0 ? names.affected(sids, hosts) : names.opening(sids)} ${run} not ready.`;
    },
    effect: () => "Clients are not routed to a server that is not ready.",
    fix: () =>
      advice`A server that is not serving usually has no leader. To find the cause, provide the logs of all servers: ${command("kubectl logs --tail=-1 POD")}, or ${command("docker logs CONTAINER")}.`,
  },
  "not-serving": {
    what: ({ sids, isUp, hosts }, names) => {
      const who = hosts.length > 0 ? names.affected(sids, hosts) : names.opening(sids);
      const isOne = sids.length + hosts.length < 2;
      return isUp
        ? `${who} ${isOne ? "reports that it is" : "report that they are"} not serving requests.`
        : `${who} ${isOne ? "is" : "are"} either not serving or not running: zkServer.sh gets no status.`;
    },
    effect: () => "Clients cannot use a server that is not serving.",
    fix: ({ isUp, sids, first, restartedAt }, names) => {
      if (first) return notServingFix(names.affected(sids), sids.length < 2, restartedAt);
      if (isUp)
        return `Check the log of ${names.affected(sids)}. A server reports that it is not serving while it has no leader or is still starting. A leader with leaderServes=no also reports that it is not serving.`;
      return numberSteps([
        `On ${names.affected(sids)}, check whether jps lists QuorumPeerMain.`,
        "If jps lists QuorumPeerMain, the server probably has no leader. Check that more than half of the servers are running and can reach each other.",
        "If jps does not list QuorumPeerMain, look for the reason at the end of the log (logs/zookeeper-*.out), or pass that log to diagnose too.",
      ]);
    },
  },
  probed: {
    what: ({ sids, ports }, names) =>
      ports.includes("client")
        ? `${names.opening(sids)} ${verb(sids, "logs", "log")} a NullPointerException for each client connection while there is no leader.`
        : `A program connects to the ${list(ports)} ${pluralForm(ports, "port", "ports")} of ${names.of(sids)} and disconnects without sending data. The program is probably a health check, a load balancer, a monitoring tool or a port scanner.`,
    effect: ({ sids, ports }, names) =>
      ports.includes("client")
        ? "Each client connection hangs, so a health check on the client port fails until there is a leader."
        : `The server logs an exception for each connection. Elections and clients are not affected.${ports.includes("quorum") ? ` Only a leader listens on the quorum port, so ${verb(sids, names.of(sids), "a server that logged a connection to that port")} was the leader at that time.` : ""}`,
    fix: ({ ports }, _, { mayHave }) => {
      if (!ports.includes("client"))
        return "These connections do no harm. To avoid these log lines, point the load balancer only at the client port, not at 2888 or 3888. From 3.5, a health check can use the AdminServer if it is enabled: http://HOST:8080/commands/ruok.";
      return mayHave("netty-needs-leader")
        ? `This is probably ZOOKEEPER-3988, a bug in ZooKeeper's Netty connection handling. The bug affects versions 3.6.0 to 3.6.3 and 3.7.0. Upgrade to ${advisedRelease}. If clients do not use TLS, you can instead set serverCnxnFactory=org.apache.zookeeper.server.NIOServerCnxnFactory.`
        : "Find out why there is no leader. If clients do not use TLS, you can avoid the exception with serverCnxnFactory=org.apache.zookeeper.server.NIOServerCnxnFactory.";
    },
  },
} satisfies Partial<Messages>;
