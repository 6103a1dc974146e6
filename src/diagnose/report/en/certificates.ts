/** Sentences about certificates that servers do not accept from each other. */

import { capitalize, pluralForm, servers } from "../../../locales/en/grammar.ts";
import type { Certificate, TlsProblem } from "../../model/findings/connections.ts";
import type { QuorumState } from "../../model/findings/quorum-state.ts";
import { withStanding } from "./common.ts";
import { oneAtATime } from "./procedures.ts";

const certificates = (of: readonly number[]) =>
  of.length === 0
    ? "the certificate of a server that calls it"
    : `the ${pluralForm(of, "certificate", "certificates")} of ${servers(of)}`;

function timeText({ of, ends, begins }: Certificate): string {
  const isOne = of.length < 2;
  if (begins) return `${isOne ? "is" : "are"} valid only from ${begins} on`;
  if (ends) return isOne ? `expired on ${ends}` : `have expired, the first on ${ends}`;
  return `${isOne ? "is" : "are"} not valid now`;
}

/** Whether they have the same trouble with each other. */
const isMutual = ({ of, by }: Certificate) => of.length > 1 && by.every((sid) => of.includes(sid));

export const certificateText = {
  what: (certificate: Certificate, problem: TlsProblem): string => {
    const { of, by } = certificate;
    const them = of.length > 1 ? "them" : "it";
    const who = by.length === 0 ? "others" : servers(by);
    const refuse = by.length === 1 ? "refuses" : "refuse";
    if (problem === "time") {
      const refusal = isMutual(certificate) ? "they refuse each other's" : `${who} ${refuse} ${them}`;
      return `${capitalize(certificates(of))} ${timeText(certificate)}, so ${refusal}.`;
    }
    const whose = isMutual(certificate) ? "each other's certificates" : certificates(of);
    if (problem === "untrusted") return `${capitalize(who)} ${by.length === 1 ? "does" : "do"} not trust ${whose}.`;
    const why = of.length > 1 ? "they are for other host names" : "it is for another host name";
    return `${capitalize(who)} ${refuse} ${whose}${problem === "name" ? `: ${why}` : ""}.`;
  },
  effect: (out: readonly number[], standing: QuorumState): string => {
    if (out.length === 0) return "They exchange no votes.";
    return standing.left.length === 0
      ? "They exchange no votes: nobody can be elected."
      : withStanding(`${servers(out)} ${pluralForm(out, "exchanges", "exchange")} no votes with the others`, standing);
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
