/** English messages for the findings about clients. */

import { list, pluralForm, servers } from "../../../locales/en/grammar.ts";
import type { ClientTls } from "../../model/findings/connections.ts";
import { duration, protocolNames, Servers, subject, verb } from "../../shared-messages/en/common.ts";
import { joinServers, nameServers, restart, restoreLostData } from "../../shared-messages/en/procedures.ts";
import type { Messages } from "../../shared-messages/message-catalog-type.ts";
import { numberSteps } from "../../shared-messages/shared/data-recovery-steps.ts";

const longerSessionHint =
  " A session timeout of 15 s or more usually outlasts an election (maxSessionTimeout must allow that value).";

const networkPathFix =
  "Check the firewalls and security groups between the client and that address. In Kubernetes, also check kube-proxy on the client's node, the NetworkPolicy, and the endpoints of the Service (kubectl get endpoints).";

const noSession = "The client has no session, so it cannot read or write.";

function clientTlsValidity({ ends, begins }: ClientTls): string {
  if (begins) return `is not valid until ${begins}`;
  return ends ? `expired on ${ends}` : "is not currently valid";
}

const reasonSuffix = ({ reason }: ClientTls) => (reason === null ? "" : `: ${reason}`);

export const clientTlsText = {
  what: (sids: readonly number[], tls: ClientTls): string => {
    const who = sids.length === 0 ? "a server" : servers(sids);
    const refuse = `${who[0]?.toUpperCase()}${who.slice(1)} ${pluralForm(sids, "rejects", "reject")}`;
    if (tls.by === "client") {
      const whose = `the ${pluralForm(sids, "certificate", "certificates")} of ${who}`;
      return `Clients reject ${whose}${tls.problem === "time" ? `: the certificate ${clientTlsValidity(tls)}` : ""}.`;
    }
    switch (tls.problem) {
      case "time":
        return `${refuse} clients whose certificate ${clientTlsValidity(tls)}.`;
      case "untrusted":
        return `${refuse} clients whose certificate is not trusted.`;
      case "name":
        return `${refuse} clients whose certificate is for another host name.`;
      case "missing":
        return `${refuse} clients that present no certificate.`;
      case "version":
        return `Clients and ${who} have no TLS version or cipher in common.`;
      default:
        return `TLS between clients and ${who} fails${reasonSuffix(tls)}.`;
    }
  },
  fix: (sids: readonly number[], { by, problem, begins, reason }: ClientTls): string => {
    const who = sids.length === 0 ? "the server" : servers(sids);
    if (by === "client" && problem !== "version") {
      if (problem === "time") return `Renew the certificate in ssl.keyStore.location of ${who}, then ${restart(sids)}.`;
      return `Check the expiry date, host names and issuer of the certificate in ssl.keyStore.location of ${who} (keytool -list -v). Renew the certificate, or add its CA to the trust store of those clients (zookeeper.ssl.trustStore.location).`;
    }
    switch (problem) {
      case "time":
        return begins
          ? "Synchronize the clocks of all hosts (NTP). If the clocks are right, reissue the certificate."
          : "Renew the certificate in the key store of those clients (zookeeper.ssl.keyStore.location), and restart the clients. The servers need no change.";
      case "untrusted":
        return "Add the CA of the clients' certificate to ssl.trustStore.location on all servers, or give those clients a certificate from a trusted CA.";
      case "name":
        return "Reissue the certificate with the client's host name as a subject alternative name, or remove ssl.clientHostnameVerification from zoo.cfg on all servers.";
      case "missing":
        return "Give those clients a key store (zookeeper.ssl.keyStore.location). If you do not need client certificates, set ssl.clientAuth=none on all servers.";
      case "version":
        return "Compare the Java version, ssl.protocol, ssl.enabledProtocols and ssl.ciphersuites between the servers and the clients (zookeeper.ssl.… on clients).";
      default:
        return reason === null
          ? 'The reason is in the line "Exception caught", at level WARN, which this log does not have. Enable that level, or check the log of a client. Health checks that only open a connection also cause this error.'
          : "Compare the key stores and trust stores of those clients (zookeeper.ssl.*) with those of the servers (ssl.*).";
    }
  },
};

export const messages: Messages<
  "client-ahead" | "client-cut-off" | "client-log" | "client-refused" | "too-many-connections"
> = {
  "client-ahead": {
    what: ({ sids, seen, own, begun, alone, fresh }) => {
      const zxids = `The clients have seen zxid ${seen}, but the server is at ${own}.`;
      if (fresh) return `${Servers(sids)} started with empty data, but clients remember the earlier data. ${zxids}`;
      if (begun)
        return `${Servers(sids)} ${verb(sids, "rejects", "reject")} clients that have seen a new leader start a newer epoch. ${zxids}`;
      return alone
        ? `${servers(sids)} runs standalone, and has different data from the server that its clients used before. ${zxids}`
        : `Clients have seen newer data than ${servers(sids)} ${verb(sids, "has", "have")}. ${zxids}`;
    },
    effect: ({ sids, begun, alone, fresh }) =>
      fresh
        ? "The server rejects those clients at every attempt. Other clients are not affected."
        : begun
          ? `${subject(sids)} ${verb(sids, "has", "have")} no transaction of that epoch yet. Either the server does not follow that leader, or nothing has been written since the election.`
          : alone
            ? "The server rejects those clients, and never receives the writes of the other servers."
            : "The server rejects those clients until it reaches that zxid.",
    fix: ({ sids, begun, alone, fresh }) =>
      fresh
        ? `If you do not need the old data, restart the clients at the addresses in the quoted lines, so that they forget the old zxid (127.0.0.1 is an older process on the same host). Continue only if you need the old data. ${restoreLostData()}`
        : begun
          ? numberSteps([
              "Find the leader: run echo srvr | nc HOST 2181 for each server.",
              "Check the leader's log from its election on.",
              "If nothing changes, restart the leader while the other servers are running. Do not delete any data.",
            ])
          : alone
            ? `To keep ${nameServers(sids)} standalone, give each client the address of only one server. Continue only if you want an ensemble. ${joinServers("Write the same server.N lines into zoo.cfg on all servers, and a myid file into each dataDir.")}`
            : "Check whether data was lost or restored from a backup, or whether the clients used another ensemble before. If that was intended, restart the clients, so that they forget the old zxid.",
  },
  "client-cut-off": {
    what: ({ trouble, servers: called, listens }) => {
      const at = called.length === 0 ? "its server" : list(called);
      if (trouble === "unreached")
        return `A client's connection to ${at} times out although the server is running, so the network probably blocks it.`;
      const failure = trouble === "refused" ? `is refused at ${at}` : `gets no response from ${at}`;
      return listens.length > 0
        ? `A client ${failure}, probably because it uses the wrong port: ${pluralForm(listens, "the server listens", "the servers listen")} on ${list(listens.map(String))}.`
        : `A client ${failure}, although the server is running and listens on that port. The client probably reaches another host.`;
    },
    effect: () => noSession,
    fix: ({ listens, trouble }) => {
      if (trouble === "unreached") return networkPathFix;
      if (listens.length > 0)
        return `Use port ${listens[0]} in the client's connect string. A port that Docker publishes is for other hosts; containers reach each other on the server's own port.`;
      return numberSteps([
        "Check that the connect string names the server as the client's host knows it. In a container, localhost is the container itself, and a service name resolves only inside its own network.",
        "If the name is right, check the firewalls, security groups and proxies in between. A proxy's log shows whether the proxy reaches the server.",
      ]);
    },
  },
  "client-log": {
    what: ({ trouble, speaks, hadSession, servers: called, expiredMs, pausedMs = 0 }) => {
      const at = called.length === 0 ? "its servers" : list(called);
      if (expiredMs !== undefined)
        return `A client lost its connection to ${at}, and its session expired after ${duration(expiredMs)}.`;
      return {
        "too-long": `A client drops its connection to ${at}: a response is longer than the client's jute.maxbuffer.`,
        "unknown-user": `A client cannot authenticate (SASL) to ${at}.`,
        forbidden: `A client's request to ${at} is denied by the ACL of a znode.`,
        paused: `A client's process or host paused for ${duration(pausedMs)}, which is longer than its session timeout.`,
        "too-new": `A client sends ${at} a request that this version of ZooKeeper does not support (Unimplemented).`,
        foreign: `A client connects to ${at}, which responds with ${protocolNames[speaks ?? "text"]}. That is the wrong port for this client.`,
        leaderless: "A Kubernetes operator queried all servers, and found no leader.",
        refused: `A client's connection to ${at} is refused: no process listens there.`,
        closed: hadSession
          ? `A client lost its connection to ${at}.`
          : `A client connects to ${at}, but the connection closes before the client has a session.`,
        unreached: `A client cannot connect to ${at}: the connection is neither accepted nor refused.`,
        silent: `A client timed out waiting for a response from ${at}.`,
        unresolved: `A client cannot resolve the host name of ${at}.`,
        none: `A client connects to ${at}.`,
      }[trouble];
    },
    effect: ({ trouble, hadSession, expiredMs }) => {
      if (expiredMs !== undefined)
        return "The client's ephemeral nodes are deleted. The client must open a new session and register again.";
      if (trouble === "none") return "The client's log shows no problem.";
      if (trouble === "too-new" || trouble === "forbidden") return "The client is connected, but the request fails.";
      if (trouble === "paused") return "The client's sessions have expired, and their ephemeral nodes are deleted.";
      return hadSession ? "The session expires unless the client reconnects in time." : noSession;
    },
    fix: ({ trouble, speaks, hadSession, expiredMs }) =>
      ({
        "too-long": numberSteps([
          "Set the system property jute.maxbuffer of the client above that length. Use the same value on the servers.",
          "Find the znode whose data or list of children is that large.",
        ]),
        "unknown-user":
          "Compare the Client section of the client's JAAS file (java.security.auth.login.config) with the Server section on the servers. With Kerberos, also check the keytab, the clocks, and that the server's principal is zookeeper/HOST.",
        "too-new":
          "Check the servers' version with srvr. Use a client release that supports that version, or upgrade the servers to 3.5 or later: one at a time, with the leader last. After an upgrade from 3.4, a server without a snapshot needs snapshot.trust.empty=true until it has written one.",
        forbidden:
          "Make the client authenticate as the user that created the znode. In zkCli.sh, getAcl PATH shows the permissions, and setAcl changes them.",
        paused:
          "Restart the client program if it does not recover. Then look for the cause of the pause: a suspended laptop or virtual machine, a long GC pause, or swapping.",
        foreign:
          speaks === "tls"
            ? "Enable TLS in the client (zookeeper.client.secure=true and a trust store), or connect to clientPort instead of secureClientPort."
            : "Use the servers' clientPort, usually 2181, in the client's connect string.",
        leaderless:
          "Check in the server logs whether too few servers are running, or whether they cannot reach each other.",
        refused:
          "Check that the server is running, and that its clientPort is that port. If the server has exited, look for the reason in its log.",
        closed: hadSession
          ? `Check the server's log at that time. The server may have exited or lost its leader.${expiredMs === undefined ? "" : longerSessionHint}`
          : "Check the server's log. The usual cause is that the server has no leader, and rejects clients until there is one.",
        unreached: networkPathFix,
        silent: `Check the server's log for long pauses, and check any firewall or load balancer in between.${expiredMs === undefined ? "" : longerSessionHint}`,
        unresolved:
          "Correct the client's connect string, or the DNS entry. The name of a container or pod resolves only while it is running, and only inside its own network (check with docker compose ps -a or kubectl get svc,pods).",
        none: "None needed.",
      })[trouble],
  },
  "client-refused": {
    what: ({ sids, plain, tls }) =>
      tls
        ? clientTlsText.what(sids, tls)
        : `${Servers(sids)} ${verb(sids, "rejects", "reject")} clients that ${plain ? "connect to the TLS port without TLS" : "do not authenticate"}.`,
    effect: () => "These clients get no session. Other clients are not affected.",
    fix: ({ sids, plain, tls }) =>
      tls
        ? clientTlsText.fix(sids, tls)
        : plain
          ? "Point those clients at clientPort, or enable TLS in the clients: zookeeper.client.secure=true, zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty, and a trust store. Health checks that only open a connection should use clientPort too."
          : "Give those clients a JAAS file (java.security.auth.login.config) whose Client section has a user that the servers know. If you do not need authentication, remove sessionRequireClientSASLAuth and enforce.auth.enabled on all servers.",
  },
  "too-many-connections": {
    what: ({ sids, clients, limit }) =>
      `${Servers(sids)} ${verb(sids, "refuses", "refuse")} connections from ${list(clients)}: maxClientCnxns allows only ${limit} per address.`,
    effect: () => "Clients at such an address must connect to another server, or their sessions expire.",
    fix: () =>
      "Check whether a client at that address leaks connections. If all the connections are needed, raise maxClientCnxns in zoo.cfg.",
  },
};
