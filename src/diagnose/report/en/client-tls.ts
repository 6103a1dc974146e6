/** Sentences about TLS between servers and their clients. */

import { pluralForm, servers } from "../../../locales/en/grammar.ts";
import type { ClientTls } from "../../model/findings/connections.ts";
import { restart } from "./procedures.ts";

function timeText({ ends, begins }: ClientTls): string {
  if (begins) return `is valid only from ${begins} on`;
  return ends ? `expired on ${ends}` : "is not valid now";
}

const behind = ({ reason }: ClientTls) => (reason === null ? "" : `: ${reason}`);

export const clientTlsText = {
  what: (sids: readonly number[], tls: ClientTls): string => {
    const who = sids.length === 0 ? "a server" : servers(sids);
    const refuse = `${who[0]?.toUpperCase()}${who.slice(1)} ${pluralForm(sids, "refuses", "refuse")}`;
    if (tls.by === "client") {
      const whose = `the ${pluralForm(sids, "certificate", "certificates")} of ${who}`;
      return `Clients refuse ${whose}${tls.problem === "time" ? `: it ${timeText(tls)}` : ""}.`;
    }
    switch (tls.problem) {
      case "time":
        return `${refuse} clients whose certificate ${timeText(tls)}.`;
      case "untrusted":
        return `${refuse} clients whose certificate ${pluralForm(sids, "it does", "they do")} not trust.`;
      case "name":
        return `${refuse} clients whose certificate is for another host name.`;
      case "missing":
        return `${refuse} clients that show no certificate.`;
      case "version":
        return `Clients and ${who} have no TLS version or cipher in common.`;
      default:
        return `TLS between clients and ${who} fails${behind(tls)}.`;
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
