/** English messages of the clients rules. */

import { list, pluralForm, servers } from "../../../locales/en/grammar.ts";
import type { ClientTls } from "../../model/findings/connections.ts";
import { duration, protocolNames, Servers, verb } from "../../phrases/en/common.ts";
import { joinServers, nameServers, restart, restoreLostData } from "../../phrases/en/procedures.ts";
import type { Messages } from "../../phrases/messages.ts";

const longerSessionHint =
  " A client that asks for a session timeout of 15 s or more (maxSessionTimeout allows it) outlives an election.";

const networkPathFix =
  "See what stands between its machine and that address: firewall, security group; in Kubernetes kube-proxy on its node, NetworkPolicy, and the endpoints of the Service (kubectl get endpoints).";

function clientTlsValidity({ ends, begins }: ClientTls): string {
  if (begins) return `is valid only from ${begins} on`;
  return ends ? `expired on ${ends}` : "is not valid now";
}

const reasonSuffix = ({ reason }: ClientTls) => (reason === null ? "" : `: ${reason}`);

export const clientTlsText = {
  what: (sids: readonly number[], tls: ClientTls): string => {
    const who = sids.length === 0 ? "a server" : servers(sids);
    const refuse = `${who[0]?.toUpperCase()}${who.slice(1)} ${pluralForm(sids, "refuses", "refuse")}`;
    if (tls.by === "client") {
      const whose = `the ${pluralForm(sids, "certificate", "certificates")} of ${who}`;
      return `Clients refuse ${whose}${tls.problem === "time" ? `: it ${clientTlsValidity(tls)}` : ""}.`;
    }
    switch (tls.problem) {
      case "time":
        return `${refuse} clients whose certificate ${clientTlsValidity(tls)}.`;
      case "untrusted":
        return `${refuse} clients whose certificate ${pluralForm(sids, "it does", "they do")} not trust.`;
      case "name":
        return `${refuse} clients whose certificate is for another host name.`;
      case "missing":
        return `${refuse} clients that show no certificate.`;
      case "version":
        return `Clients and ${who} have no TLS version or cipher in common.`;
      default:
        return `TLS between clients and ${who} fails${reasonSuffix(tls)}.`;
    }
  },
  cure: (sids: readonly number[], { by, problem, begins, reason }: ClientTls): string => {
    const who = sids.length === 0 ? "the server" : servers(sids);
    if (by === "client" && problem !== "version") {
      const trust = `put the CA that issued it into the trust store of those clients (zookeeper.ssl.trustStore.location)`;
      if (problem === "time") return `Renew the certificate in ssl.keyStore.location of ${who}, then ${restart(sids)}.`;
      return `See its end, its host names and who issued it (keytool -list -v, ssl.keyStore.location of ${who}): renew it, or ${trust}.`;
    }
    switch (problem) {
      case "time":
        return begins
          ? "Set the clocks right on all machines (NTP); if they are, issue it anew."
          : "Renew it in the key store of those clients (zookeeper.ssl.keyStore.location), and restart the clients. The servers need no change.";
      case "untrusted":
        return "Put the CA that issued it into ssl.trustStore.location of all servers, or give those clients a certificate of the CA that is there.";
      case "name":
        return "Issue it anew with the host name of the client as subject alternative name, or take ssl.clientHostnameVerification out of zoo.cfg on all servers.";
      case "missing":
        return "Give those clients a key store (zookeeper.ssl.keyStore.location). If they need none, set ssl.clientAuth=none on all servers.";
      case "version":
        return "Compare the versions of Java, and ssl.protocol, ssl.enabledProtocols and ssl.ciphersuites of the servers with those of the clients (zookeeper.ssl.…).";
      default:
        return reason === null
          ? 'The line "Exception caught" says why: it has the level WARN, which the log leaves out. Look at the log of a client, too; health checks that only open a connection cause it as well.'
          : "Compare the key stores and trust stores of those clients (zookeeper.ssl.*) with those of the servers (ssl.*).";
    }
  },
};

export const messages: Messages<
  "client-ahead" | "client-cut-off" | "client-log" | "client-refused" | "too-many-connections"
> = {
  "client-ahead": {
    what: ({ sids, seen, own, begun, alone, fresh }) =>
      fresh
        ? `${Servers(sids)} began with empty data, and clients come that know older ones: they have seen zxid ${seen}, and it is at ${own}.`
        : begun
          ? `${Servers(sids)} ${verb(sids, "turns", "turn")} clients away, which have seen the beginning of a newer epoch: zxid ${seen}, and not ${own}. A new leader has begun it.`
          : alone
            ? `${servers(sids)} runs alone, and has other data than the server that its clients come from: they have seen zxid ${seen}, and it is at ${own}.`
            : `Clients that come to ${servers(sids)} have seen newer data than there is: zxid ${seen}, and not ${own}.`,
    effect: ({ sids, begun, alone, fresh }) =>
      fresh
        ? "It runs, and serves others; those clients it turns away each time they come."
        : begun
          ? `${servers(sids)} ${pluralForm(sids, "has", "have")} nothing of that epoch yet: ${pluralForm(sids, "it does", "they do")} not follow that leader, or nothing is written through it.`
          : alone
            ? "It turns them away, and gets nothing of what other servers write."
            : "They are turned away until the server has that zxid.",
    cure: ({ sids, begun, alone, fresh }) =>
      fresh
        ? `If you do not need the old data, restart the clients at the addresses in these lines (127.0.0.1 is an older process on the same machine), so that they forget the old zxid. Continue only if you need the old data. ${restoreLostData()}`
        : begun
          ? "Ask each server who leads (echo srvr | nc HOST 2181), and see the log of the leader from its election on. If nothing changes, restart the leader while the others run; delete no data."
          : alone
            ? `To keep ${nameServers(sids)} stand-alone, give each client the address of only one server. Continue only if you want an ensemble. ${joinServers("Write the same server.N lines into zoo.cfg on all servers, and a myid file into each dataDir.")}`
            : "See whether data were lost or restored from a backup, or the clients came from another ensemble; if that is as it should be, restart the clients: they forget what they have seen.",
  },
  "client-cut-off": {
    what: ({ trouble, servers: called, listens }) => {
      const at = called.length === 0 ? "its server" : list(called);
      if (trouble === "unreached")
        return `A client cannot connect to ${at}: nobody answers there in time, though the server runs.`;
      const how = trouble === "refused" ? `is refused at ${at}` : `hears nothing from ${at}`;
      return listens.length > 0
        ? `A client ${how}: ${pluralForm(listens, "the server listens", "the servers listen")} on ${list(listens.map(String))}.`
        : `A client ${how}, though the server runs and listens on its port.`;
    },
    effect: () => "It has no session, and can neither read nor write.",
    cure: ({ listens, trouble }) => {
      if (trouble === "unreached") return networkPathFix;
      if (listens.length > 0)
        return `Write port ${listens[0]} into the client's connect string. A port that Docker publishes is for other machines; containers call each other at the server's own.`;
      return "Write the server's name into the client's connect string as the client's machine knows it: in a container localhost is the container itself, and names of services hold in their own network alone. If it is right, see what stands between: firewall, security group, or a proxy, whose own log says whether it gets to the server.";
    },
  },
  "client-log": {
    what: ({ trouble, speaks, hadSession, servers: called, expiredMs, pausedMs = 0 }) => {
      const at = called.length === 0 ? "its servers" : list(called);
      if (expiredMs !== undefined)
        return `A client lost its connection to ${at}, and then its session, which lasts ${duration(expiredMs)} without one.`;
      return {
        "too-long": `A client drops its connection to ${at}: an answer is longer than its jute.maxbuffer allows.`,
        "unknown-user": `A client cannot authenticate (SASL) to ${at}.`,
        forbidden: `A client may not do what it asks of ${at}: the ACL of a znode does not allow it.`,
        paused: `A client stood still for ${duration(pausedMs)}, longer than its sessions last: its process, or its machine.`,
        "too-new": `A client asks ${at} for something that this ZooKeeper does not know (Unimplemented): it needs a newer server.`,
        foreign: `A client calls ${at}, where ${protocolNames[speaks ?? "text"]} is spoken: that is no port of ZooKeeper for it.`,
        leaderless: "An operator asked all servers, and none of them leads.",
        refused: `A client is refused at ${at}: nobody listens there.`,
        closed: hadSession
          ? `A client lost its connection to ${at}.`
          : `A client gets a connection to ${at} and loses it before it has a session.`,
        unreached: `A client cannot connect to ${at}: nobody answers there, and nobody refuses it.`,
        silent: `A client hears nothing from ${at} in time.`,
        unresolved: `A client cannot resolve the host name of ${at}.`,
        none: `A client calls ${at}.`,
      }[trouble];
    },
    effect: ({ trouble, hadSession, expiredMs }) => {
      if (expiredMs !== undefined)
        return "Its ephemeral nodes are gone: it must open a new session, and register anew.";
      if (trouble === "none") return "Nothing is wrong in what it says.";
      if (trouble === "too-new" || trouble === "forbidden") return "It is connected, and cannot do its work.";
      if (trouble === "paused") return "Its sessions have expired, and their ephemeral nodes are gone.";
      return hadSession
        ? "Its session expires unless it finds a server in time."
        : "It has no session, and can neither read nor write.";
    },
    cure: ({ trouble, speaks, hadSession, expiredMs }) =>
      ({
        "too-long":
          "Set the system property jute.maxbuffer of the client above that length, and alike on the servers; then find the znode that has so much data or so many children.",
        "unknown-user":
          "Check the Client part of its JAAS file (java.security.auth.login.config) against the Server part of the servers; with Kerberos, also the keytab, the clocks, and that the server's principal is zookeeper/HOST.",
        "too-new":
          "Upgrade the servers to 3.5 or later, one at a time, followers first and the leader last (from 3.4 a server without a snapshot needs snapshot.trust.empty=true until it has written one); or take a release of the client's program that still works with these. srvr tells their version.",
        forbidden:
          "Let it authenticate as the user that made the znode; getAcl PATH in zkCli.sh says who may do what, and setAcl changes it.",
        paused:
          "Restart its program if it does not come back by itself. Then see what held it at that time: sleep or suspend of a laptop or virtual machine, a long GC, swap.",
        foreign:
          speaks === "tls"
            ? "Let the client use TLS (zookeeper.client.secure=true and a trust store), or call clientPort in place of secureClientPort."
            : "Write the clientPort of the servers into its connect string, 2181 as a rule.",
        leaderless: "See the logs of the servers: too few of them run, or they do not reach each other.",
        refused: "See whether the server runs, whether its clientPort is that port, and its log for why it ended.",
        closed: hadSession
          ? `See the log of the server at that time: it ended, or lost its leader.${expiredMs === undefined ? "" : longerSessionHint}`
          : "See the log of the server: as a rule it has no leader, and turns clients away until there is one.",
        unreached: networkPathFix,
        silent: `See the log of the server for long pauses, and what stands between: firewall, load balancer.${expiredMs === undefined ? "" : longerSessionHint}`,
        unresolved:
          "Correct the connect string of the client, or the DNS entry. That of a container or pod is missing while it does not run, or is in another network: docker compose ps -a, kubectl get svc,pods.",
        none: "Nothing need be done.",
      })[trouble],
  },
  "client-refused": {
    what: ({ sids, plain, tls }) =>
      tls
        ? clientTlsText.what(sids, tls)
        : `${Servers(sids)} ${verb(sids, "turns", "turn")} away clients that ${plain ? "do not speak TLS, at the port for it" : "do not authenticate"}.`,
    effect: () => "They get no session; others are served.",
    cure: ({ sids, plain, tls }) =>
      tls
        ? clientTlsText.cure(sids, tls)
        : plain
          ? "Let them call clientPort, or use TLS: zookeeper.client.secure=true, zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty, and a trust store. Health checks that only open a connection belong to clientPort, too."
          : "Give those clients a JAAS file (java.security.auth.login.config) whose Client part has a user that the servers know. If none need authenticate, take sessionRequireClientSASLAuth and enforce.auth.enabled away on all servers.",
  },
  "too-many-connections": {
    what: ({ sids, clients, limit }) =>
      `${Servers(sids)} ${verb(sids, "refuses", "refuse")} connections from ${list(clients)}: maxClientCnxns allows ${limit} from each address.`,
    effect: () => "Clients there must find another server that takes them, or their sessions expire.",
    cure: () =>
      "Find the client there that does not close its connections; if so many are needed, raise maxClientCnxns in zoo.cfg.",
  },
};
