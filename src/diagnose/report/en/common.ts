/** What all sentences about findings are made of. */

import { formatSupport, list, plural, pluralForm, servers } from "../../../locales/en/grammar.ts";
import type { Finding } from "../../model/finding.ts";
import type { FirewallTool } from "../../model/findings/hosts.ts";
import type { QuorumState } from "../../model/findings/quorum-state.ts";

/** What is said of a finding of each kind. */
export type Sentences = {
  readonly [K in Finding["kind"]]: {
    /** What is wrong, and where. */
    readonly what: (finding: Finding & { readonly kind: K }) => string;
    /** What it leads to. */
    readonly effect: (finding: Finding & { readonly kind: K }) => string;
    /** What to do. */
    readonly cure: (finding: Finding & { readonly kind: K }) => string;
  };
};

export const Servers = (sids: readonly number[]) =>
  sids.length === 0 ? "A server" : `${pluralForm(sids, "Server", "Servers")} ${servers(sids)}`;
/** The form of a word that goes with these: no server is one that nobody names. */
export const verb = (sids: readonly number[], one: string, many: string) =>
  pluralForm(Math.max(1, sids.length), one, many);
export const first = (sids: readonly number[]) => (sids[0] === undefined ? "A server" : `S${sids[0]}`);
export const leaderName = (leader: number | null) => (leader === null ? "the leader" : `leader S${leader}`);

/** "S1 and S2", "S1 and the follower at 10.0.0.4"; `none` where nobody is known. */
export function lostFollowers(sids: readonly number[], hosts: readonly string[], none = "a follower"): string {
  const at = hosts.length === 0 ? [] : [`the ${pluralForm(hosts, "follower", "followers")} at ${list(hosts)}`];
  const all = [...(sids.length === 0 ? [] : [servers(sids)]), ...at];
  return all.length === 0 ? none : all.join(" and ");
}

/** "800 ms", "3.9 s", "1 min 20 s", "6 h 30 min" */
export function duration(ms: number): string {
  const seconds = Math.round(ms / 1000);
  if (ms < 1000) return `${ms} ms`;
  if (ms < 9950) return `${Number((ms / 1000).toFixed(1))} s`;
  if (seconds < 60) return `${seconds} s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes} min${seconds % 60 === 0 ? "" : ` ${seconds % 60} s`}`;
  return `${Math.floor(minutes / 60)} h${minutes % 60 === 0 ? "" : ` ${minutes % 60} min`}`;
}

/** The time of day of a timestamp. */
export const timeOf = (at: string) => /\d\d:\d\d:\d\d/.exec(at)?.[0] ?? at;

/** How the ensemble stands without some. */
function standingText({ without, left, support, elsewhere, leader }: QuorumState): string {
  if (without.length === 0 || support.guessed) return "";
  if (elsewhere.length > 0 && support.have < support.need) {
    const few = `${left.length === 0 ? "the others are" : `${servers(left)} ${pluralForm(left, "is", "are")}`} no quorum`;
    return leader === null
      ? `${few}, and whether ${servers(elsewhere)} have a leader only their logs tell`
      : `${few}, and ${servers(elsewhere)} serve without ${left.length === 1 ? "it" : "them"}`;
  }
  const { have, need, of, unit } = support;
  const spare = have - need;
  if (unit === "groups") {
    if (spare < 0)
      return `without ${servers(without)} only ${formatSupport(support)} can be had, ${need} are needed: nobody can be elected`;
    return spare === 0 ? `${servers(left)} are a bare quorum` : `${servers(left)} still have a quorum of ${of} groups`;
  }
  if (spare < 0)
    return `${have === 0 ? "nobody is" : `only ${servers(left)} ${pluralForm(left, "is", "are")}`} left of ${of}, and ${need} are needed: nobody can be elected`;
  if (spare === 0) return `${servers(left)} are a bare quorum, so the next failure stops the ensemble`;
  return `${servers(left)} still have a quorum, and ${plural(spare, "more server")} may fail`;
}

export const withStanding = (text: string, standing: QuorumState) => {
  const more = standingText(standing);
  return more === "" ? `${text}.` : `${text}; ${more}.`;
};

/** How each opens ports. */
export const opening: Readonly<Record<FirewallTool, (ports: readonly number[]) => string>> = {
  firewalld: (ports) =>
    `firewall-cmd --permanent ${ports.map((port) => `--add-port=${port}/tcp`).join(" ")}, then firewall-cmd --reload`,
  ufw: (ports) => `ufw allow ${ports.join(",")}/tcp`,
  iptables: (ports) =>
    `iptables -I INPUT -p tcp -m multiport --dports ${ports.join(",")} -j ACCEPT, and save the rules`,
};
/** Where nothing shows others. */
export const usualPorts = [2888, 3888];

/** Commands for those that are `closed`, or all for other servers; logs may name but that for elections. */
export const opened = (
  open: readonly number[] = usualPorts,
  by: FirewallTool = "firewalld",
  closed: readonly number[] = [],
) =>
  closed.length > 0 || open.length > 1
    ? opening[by](closed.length > 0 ? closed : open)
    : `${opening[by](open)}; and so with the quorum port, the first one in the server lines`;

/** Where ping has told whether the machines are up. */
export const afterPing = (sids: readonly number[], pinged: "all" | "none", open?: readonly number[]) =>
  pinged === "none"
    ? `${servers(sids)} ${pluralForm(sids, "does", "do")} not answer a ping: ${pluralForm(sids, "it is", "they are")} off, or ${pluralForm(sids, "has another address", "have other addresses")} by now. See ip addr there, and correct /etc/hosts.`
    : `${servers(sids)} ${pluralForm(sids, "answers", "answer")} a ping, so a firewall or security group turns the connection away: open the election and the quorum port there (${opened(open)}).`;

/** Where no firewall of theirs is on. */
export const behindNoWall = (sids: readonly number[]) =>
  `The firewall of ${servers(sids)} is off, so it is something else: see that the ${pluralForm(sids, "machine is", "machines are")} up and ${pluralForm(sids, "answers", "answer")} a ping, that the address in that line is ${pluralForm(sids, "its own", "their own")} (/etc/hosts), and what stands between (security group, network of the virtual machines).`;

/** A host that is up and has no route: so firewalld refuses. */
export const turnedAway = (sids: readonly number[], unwalled?: true, open?: readonly number[]) =>
  unwalled
    ? behindNoWall(sids)
    : `Check that ${servers(sids)} ${pluralForm(sids, "is", "are")} up. If ping gets an answer, a firewall there turns the connection away: open the election and the quorum port (${opened(open)}).`;
