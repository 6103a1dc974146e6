/** English messages of the handshake rules. */

import { capitalize, list, pluralForm, servers } from "../../../locales/en/grammar.ts";
import type { Certificate, TlsProblem } from "../../model/findings/connections.ts";
import type { QuorumState } from "../../model/findings/quorum-state.ts";
import {
  first,
  hearsOnlyItself,
  isMutual,
  protocolNames,
  Servers,
  verb,
  withQuorumState,
} from "../../phrases/en/common.ts";
import { oneAtATime } from "../../phrases/en/procedures.ts";
import type { Messages } from "../../phrases/messages.ts";

/** Returns the fix for a server whose authentication fails. */
function saslFix(sids: readonly number[], peer: number | null, reason: string): string {
  if (/clock skew/i.test(reason)) return clockFix;
  return /digest/i.test(reason)
    ? `Give the QuorumLearner part of ${peer === null ? "its" : `S${peer}'s`} JAAS file a user and a password that the QuorumServer part of the others has (user_NAME), and the other way round.`
    : `Make the keytab of ${servers(sids)} anew: the key in it is not the one that the Kerberos server has now (compare klist -kt KEYTAB with kvno PRINCIPAL), or its host name is not that of its principal.`;
}

const clockFix = "Set the clocks of all machines right (NTP), that of the Kerberos server among them.";

const certificates = (of: readonly number[]) =>
  of.length === 0
    ? "the certificate of a server that calls it"
    : `the ${pluralForm(of, "certificate", "certificates")} of ${servers(of)}`;

function certificateValidity({ of, ends, begins }: Certificate): string {
  const isOne = of.length < 2;
  if (begins) return `${isOne ? "is" : "are"} valid only from ${begins} on`;
  if (ends) return isOne ? `expired on ${ends}` : `have expired, the first on ${ends}`;
  return `${isOne ? "is" : "are"} not valid now`;
}

/** Whether they have the same trouble with each other. */
const rejectEachOther = ({ of, by }: Certificate) => of.length > 1 && by.every((sid) => of.includes(sid));

export const certificateText = {
  what: (certificate: Certificate, problem: TlsProblem): string => {
    const { of, by } = certificate;
    const them = of.length > 1 ? "them" : "it";
    const who = by.length === 0 ? "others" : servers(by);
    const refuse = by.length === 1 ? "refuses" : "refuse";
    if (problem === "time") {
      const refusal = rejectEachOther(certificate) ? "they refuse each other's" : `${who} ${refuse} ${them}`;
      return `${capitalize(certificates(of))} ${certificateValidity(certificate)}, so ${refusal}.`;
    }
    const whose = rejectEachOther(certificate) ? "each other's certificates" : certificates(of);
    if (problem === "untrusted") return `${capitalize(who)} ${by.length === 1 ? "does" : "do"} not trust ${whose}.`;
    const why = of.length > 1 ? "they are for other host names" : "it is for another host name";
    return `${capitalize(who)} ${refuse} ${whose}${problem === "name" ? `: ${why}` : ""}.`;
  },
  effect: (out: readonly number[], standing: QuorumState): string => {
    if (out.length === 0) return "They exchange no votes.";
    return standing.left.length === 0
      ? "They exchange no votes: nobody can be elected."
      : withQuorumState(
          `${servers(out)} ${pluralForm(out, "exchanges", "exchange")} no votes with the others`,
          standing,
        );
  },
  cure: ({ of, by, ends, begins }: Certificate, problem: TlsProblem): string => {
    const isOne = of.length < 2;
    const it = isOne ? "it" : "them";
    const whose = of.length === 0 ? "that server" : servers(of);
    switch (problem) {
      case "time":
        if (begins) return `Set the clocks right on all machines (NTP); if they are, issue ${it} anew.`;
        return `${ends ? "Renew" : "See when it ends (keytool -list -v), and renew"} ${it} in ssl.quorum.keyStore of ${whose}, then restart ${isOne ? `${whose} alone` : `${whose} ${oneAtATime}`}.`;
      case "name":
        return `Issue ${it} anew with the host names of the server lines as subject alternative names, and see that reverse DNS gives these names; or set ssl.quorum.hostnameVerification=false.`;
      case "untrusted":
        return by.length === 1 && !isOne
          ? `Put the CA that issued them into ssl.quorum.trustStore of ${servers(by)}, and restart ${servers(by)}.`
          : `See who issued ${it} (keytool -list -v): give ${whose} ${isOne ? "a certificate" : "certificates"} of the CA that the others trust, or put that CA into ssl.quorum.trustStore of ${by.length === 0 ? "all" : servers(by)}.`;
      default:
        return `See why in the log of ${by.length === 0 ? "those that call it" : servers(by)} (NotAfter, Failed to verify host, PKIX path): ${isOne ? "it has expired, is" : "they have expired, are"} for another host name (reverse DNS), or of another CA.`;
    }
  },
};

const tlsProblems: Partial<Record<TlsProblem, string>> = {
  plain: ": what answers there speaks no TLS",
  version: ": they have no protocol or cipher in common",
};

export const messages: Messages<
  | "bad-greeting"
  | "fips-digest"
  | "other-protocol"
  | "sasl-failed"
  | "sasl-refused"
  | "tls"
  | "tls-differs"
  | "too-long"
> = {
  "bad-greeting": {
    what: ({ sids, version, speaks }) =>
      speaks === "much-newer"
        ? `${Servers(sids)} ${verb(sids, "is", "are")} older than 3.4.6, and ${verb(sids, "does", "do")} not understand connections of newer servers.`
        : speaks === "ipv6"
          ? `${Servers(sids)} cannot read the IPv6 addresses that other servers introduce themselves with.`
          : speaks === "newer"
            ? `${Servers(sids)} ${verb(sids, "does", "do")} not understand connections of a server of 3.6 or later.`
            : speaks === null || speaks === "text"
              ? `${Servers(sids)} got a connection that does not speak ZooKeeper's election protocol${version === null ? "" : ` (version ${version})`}.`
              : `${Servers(sids)} got connections to the election port that speak ${protocolNames[speaks]}.`,
    effect: ({ speaks }) =>
      speaks === "tls"
        ? "They are dropped: another server wants TLS, this one does not, and they do not hear each other."
        : speaks === "ipv6"
          ? "The connections are dropped, and they do not hear each other."
          : "The connection is dropped; a server that speaks another version, or TLS, is not heard.",
    cure: ({ speaks }) => {
      if (speaks === "much-newer")
        return "Upgrade all servers to the last release of 3.4 first, one by one, and only then to 3.5 or later: from 3.4.6 on they understand both.";
      if (speaks === "ipv6")
        return "Run 3.5.7 or later, or write host names in place of the addresses into the server lines of all servers.";
      if (speaks === "newer")
        return "Set multiAddress.enabled=false on the newer servers, until all are of 3.6 or later.";
      if (speaks === "tls")
        return "Set sslQuorum alike on all servers; to change it without a stop, set portUnification=true on all first.";
      if (speaks === "http" || speaks === "ssh")
        return "Find who connects there: a health check, monitoring or a port scanner; no server does.";
      return "Find who connects to the election port: another version, TLS on one side only, or a port scanner.";
    },
  },
  "fips-digest": {
    what: ({ sids }) =>
      `${Servers(sids)} cannot authenticate to the others: in FIPS mode, which is on from 3.9, they may not use DIGEST-MD5.`,
    effect: () => "They hear no votes.",
    cure: ({ sids }) =>
      `Start ${sids.length === 0 ? "it" : servers(sids)} with -Dzookeeper.fips-mode=false (in SERVER_JVMFLAGS), and upgrade no other server before ${verb(sids, "it follows", "they follow")}; or let all authenticate with Kerberos, or with TLS.`,
  },
  "other-protocol": {
    what: ({ sids, speaks, port, clients }) =>
      `Something speaks ${protocolNames[speaks]} to the ${port} port of ${servers(sids)}${clients.length === 0 ? "" : `: ${list(clients)}`}.`,
    effect: ({ port }) =>
      port === "client"
        ? "It gets no answer, and each try is a line in the log; other clients are served."
        : "It gets no answer, and each try is a line in the log.",
    cure: ({ speaks, port }) => {
      if (port === "client" && speaks === "tls")
        return "Connect without TLS there, or set secureClientPort and use that port.";
      if (speaks === "http")
        return "Find the browser, health check or monitoring that asks there: HTTP is for the AdminServer (port 8080, /commands/ruok) and the port of metricsProvider; let a load balancer check the port by TCP. Leave jute.maxbuffer as it is.";
      return "Find who connects there: it is no ZooKeeper client. Leave jute.maxbuffer as it is.";
    },
  },
  "sasl-failed": {
    what: ({ sids, peers, reason }) =>
      `${Servers(sids)} cannot authenticate (SASL) to ${servers(peers)}${reason === null ? "" : `: ${reason}`}.`,
    effect: () => "It is turned away, and no votes come.",
    cure: ({ reason }) =>
      /clock skew/i.test(reason ?? "")
        ? clockFix
        : "Check the QuorumLearner part of its JAAS file against the QuorumServer part of the others; with Kerberos, also quorum.auth.kerberos.servicePrincipal, and that each host name is the one in its principal.",
  },
  "sasl-refused": {
    what: ({ sids, peer, addresses, principal, reason }) =>
      `${servers(sids)} ${pluralForm(sids, "turns", "turn")} away ${peer === null ? (addresses.length === 0 ? "a server" : list(addresses)) : `S${peer}`}: ${principal === null ? (reason === null ? "SASL is required, and it does not authenticate" : `it cannot be authenticated (${reason})`) : `it authenticates as ${principal}, and no server line has that host`}.`,
    effect: ({ peer }) => `${peer === null ? "It" : `S${peer}`} hears no votes, and is left out.`,
    cure: ({ sids, peer, observes, principal, reason }) =>
      principal !== null
        ? "Write each host into the server lines just as its principal has it (service/host@REALM), on all servers."
        : reason !== null
          ? saslFix(sids, peer, reason)
          : observes
            ? `Use 3.8.5, 3.9.4 or later: before, an observer whose sid is smaller than those of the others does not authenticate. Until then give S${peer} the largest sid.`
            : `Set quorum.auth.enableSasl=true and quorum.auth.learnerRequireSasl=true on ${peer === null ? "that server" : `S${peer}`}, and check the QuorumLearner part of its JAAS file.`,
  },
  tls: {
    what: ({ sids, peers, problem, certificate }) =>
      certificate
        ? certificateText.what(certificate, problem)
        : isMutual(sids, peers)
          ? `${servers(sids)} cannot open TLS connections to each other${tlsProblems[problem] ?? ""}.`
          : `${first(sids)} ${peers.length === 0 ? "refuses TLS connections" : `cannot open a TLS connection to ${servers(peers)}`}${tlsProblems[problem] ?? ""}.`,
    effect: ({ sids, peers, standing, certificate }) =>
      certificate
        ? certificateText.effect(standing.without, standing)
        : peers.length === 0
          ? "Whoever calls it so cannot reach it."
          : isMutual(sids, peers)
            ? standing.support.have < standing.support.need
              ? hearsOnlyItself
              : "They exchange no votes."
            : withQuorumState(`S${sids[0]} exchanges no votes with ${servers(peers)}`, standing),
    cure: ({ peers, problem, certificate }) => {
      if (certificate) return certificateText.cure(certificate, problem);
      if (problem === "plain")
        return "Set sslQuorum alike on all servers; to change it without a stop, set portUnification=true on all first.";
      if (problem === "version")
        return "Set ssl.quorum.protocol, ssl.quorum.enabledProtocols and ssl.quorum.ciphersuites alike on all, and compare their versions of Java.";
      return `Give all the same sslQuorum setting, and check certificates, host names and trust stores (ssl.quorum.*) of ${servers(peers)} and those that call ${pluralForm(peers, "it", "them")}.`;
    },
  },
  "tls-differs": {
    what: ({ with: secure, without }) =>
      secure.length === 0 || without.length === 0
        ? "sslQuorum=true is set on some servers, and not on others."
        : `${servers(secure)} ${pluralForm(secure, "wants", "want")} TLS between servers (sslQuorum=true), ${servers(without)} ${pluralForm(without, "does", "do")} not.`,
    effect: () => "They cannot talk to each other.",
    cure: () => "Set sslQuorum alike on all; to change it without a stop, set portUnification=true on all first.",
  },
  "too-long": {
    what: ({ sids, length }) => `${servers(sids)} got a packet of ${length} bytes, longer than jute.maxbuffer allows.`,
    effect: () => "The connection is dropped: a follower is never synchronised, or a client loses its session.",
    cure: () =>
      "Set the system property jute.maxbuffer above that, alike on all servers and clients, and find the znode that has so much data or so many children.",
  },
};
