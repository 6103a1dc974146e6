/** English messages of the election rules. */

import { formatSupport, list, plural, pluralForm, servers } from "../../../locales/en/grammar.ts";
import type { StateReason } from "../../../trace/format/events.ts";
import type { MissingCause } from "../../model/findings/replication.ts";
import {
  duration,
  first,
  leaderName,
  noFirewallHint,
  noRouteHint,
  pingHint,
  reconnectFix,
  Servers,
} from "../../phrases/en/common.ts";
import { joinServers, oneAtATime, resyncFromLeader } from "../../phrases/en/procedures.ts";
import type { Messages } from "../../phrases/messages.ts";

const missingCauses: Record<MissingCause, string> = {
  refused: "connection refused",
  timeout: "no answer",
  "no-route": "no route",
  other: "no connection",
  unresolved: "host name does not resolve",
  tls: "TLS fails",
  exited: "process ended",
  silent: "not heard",
  local: "no connection at 127.0.0.1",
  mute: "reached, and no call back",
  unheard: "runs and hears the others, but is not heard",
};

/** "3, 4 and 5 (connection refused)" */
function missingText(all: readonly { readonly sid: number; readonly why: MissingCause }[]): string {
  const reasons = [...new Set(all.map(({ why }) => why))];
  return list(
    reasons.map(
      (why) => `${servers(all.filter((one) => one.why === why).map(({ sid }) => sid))} (${missingCauses[why]})`,
    ),
  );
}

const electionTriggers: Partial<Record<StateReason, string>> = {
  "leader-lost": "the leader was lost",
  "leader-silent": "the leader was silent for syncLimit ticks",
  "leader-unreachable": "the leader could not be connected to",
  "quorum-lost": "the leader lost its quorum",
  "quorum-never": "the leader never got a quorum",
};

/** Returns the steps that give running servers a vote. */
const addVotersFix = ({ sids, isStatic }: { readonly sids: readonly number[]; readonly isStatic: boolean }) =>
  isStatic
    ? `Then write ${list(sids.map((sid) => `server.${sid}`))} into the zoo.cfg of all servers, and restart the servers ${oneAtATime}.`
    : `Once there is a leader, add ${servers(sids)} (reconfig -add in zkCli.sh); only then take old servers away, one by one.`;

export const messages: Messages<"left-out" | "no-quorum" | "repeated-elections" | "two-leaders"> = {
  "left-out": {
    what: ({ sids, leader, ms, why }) => {
      const looks = `${first(sids)} has looked for a leader for ${duration(ms)}`;
      const led = leader === null ? "others follow one" : `S${leader} leads`;
      switch (why?.is) {
        case "few":
          return `${looks}: S${leader} was elected, and ${why.followers.length === 0 ? "nobody" : `only ${servers(why.followers)}`} is heard to follow it, which is no quorum.`;
        case "leads":
          return `${first(sids)} has taken itself for the leader for ${duration(ms)}, and nobody follows it: ${led}, with a quorum.`;
        case "old-list":
          return `${looks}, though ${led}: it calls ${servers(why.removed)}, which ${pluralForm(why.removed, "was", "were")} removed.`;
        case "rounds":
          return `${looks}, though ${led}; the others answer with different rounds (${list(why.rounds.map(({ sid, round }) => `S${sid} ${round}`))}), which it does not count together.`;
        default:
          return `${looks}, though ${led}.`;
      }
    },
    effect: ({ sids, leader, why }) => {
      if (why?.is === "few")
        return `Nobody is served until S${leader} gives up, after initLimit ticks; then the next election begins.`;
      return why?.is === "leads"
        ? `S${sids[0]} serves nobody, and can write nothing: there are not two ensembles.`
        : `S${sids[0]} serves nobody and does not count towards a quorum.`;
    },
    cure: ({ sids, leader, why }) => {
      switch (why?.is) {
        case "old-list":
          return `The member list of S${sids[0]} is old. Keep a copy of its dynamic file. Then copy the server lines of a server that serves (its newest dynamic file) into the dynamic file of S${sids[0]}, and restart S${sids[0]}.`;
        case "few":
          return `${why.unheard.length === 0 ? "" : `Start ${servers(why.unheard)}, or see why ${pluralForm(why.unheard, "it is", "they are")} not heard. `}The next election mends the rest; a long initLimit delays it: 10 will do as a rule.`;
        case "leads":
          return `Wait for initLimit ticks: it gives up then, and follows ${leader === null ? "the other" : `S${leader}`}. If it does not, restart S${sids[0]}.`;
        case "rounds":
          return `Restart ${leaderName(leader)} at a quiet hour, while all others run: after an election all have the same round. Leave the data as they are. 3.4.4 and later do without (ZOOKEEPER-1514).`;
        case "waits":
          return `Wait, or restart S${sids[0]}: it last asked before there was a leader, and asks again in ${duration(why.asksInMs)}.`;
        default:
          return `Check that S${sids[0]} and ${leader === null ? "the others" : `S${leader}`} reach each other's election and quorum ports, and have the same server lines.`;
      }
    },
  },
  "no-quorum": {
    what: ({ looking, missing, support, ms, voteless }) => {
      const look = `${pluralForm(looking, "has", "have")} looked for a leader for ${duration(ms)}`;
      const away = missing.length === 0 ? "" : `; missing: ${missingText(missing)}`;
      if (support.of === 1 && away === "") return `${first(looking)} ${look}, and hears no other server.`;
      if (support.guessed) return `${Servers(looking)} ${look} in vain${away}.`;
      if (support.have >= support.need) {
        const mute = missing.flatMap(({ sid, why }) => (why === "timeout" ? [sid] : []));
        const held =
          mute.length === 0
            ? ""
            : `: they wait for ${servers(mute)}, which ${pluralForm(mute, "does", "do")} not answer`;
        return `${Servers(looking)} ${look} in vain, though they would be a quorum${held}.`;
      }
      const others = voteless?.sids.filter((sid) => !looking.includes(sid)) ?? [];
      const more =
        others.length === 0
          ? ""
          : ` ${servers(others)} ${pluralForm(others, "runs, too, but is no member and has", "run, too, but are no members and have")} no vote.`;
      if (voteless && support.have === 0)
        return `No quorum: ${servers(looking)} ${look}, but ${pluralForm(looking, "is no member and has", "are no members and have")} no vote${away}.`;
      // Who votes counts for one at least.
      if (support.have === 0 && support.unit === "votes")
        return `No quorum: ${servers(looking)} ${look}, but only ${pluralForm(looking, "observes", "observe")}, and ${support.need} of ${support.of} voting servers are needed${away}.`;
      const only = `${pluralForm(looking, "it is", "they are")} only ${formatSupport(support)}`;
      return `No quorum: ${servers(looking)} ${look}, but ${only}, and ${support.need} are needed${away}.${more}`;
    },
    effect: ({ looking, perhaps, support }) => {
      if (support.guessed)
        return `${servers(looking)} ${pluralForm(looking, "serves", "serve")} nobody; whether others have a leader only their logs tell.`;
      return perhaps.length === 0
        ? "There is no leader: the ensemble serves nobody."
        : `${servers(looking)} ${pluralForm(looking, "serves", "serve")} nobody; unless ${servers(perhaps)} serve without ${pluralForm(looking, "it", "them")}, there is no leader.`;
    },
    cure: ({ looking, missing, support, voteless, unwalled, pinged, open }) => {
      const short = support.need - support.have;
      if (support.of === 1 && missing.length === 0)
        return "Check that the others run, and that the election port (3888 by default) is open between all, in both directions. Give its zoo.cfg and the logs of the others, too.";
      const sids = missing.map(({ sid }) => sid);
      if (support.guessed === "weights" && sids.length > 0)
        return `Bring up ${servers(sids)}. There are groups or weights: which of them are enough, only zoo.cfg tells; give it, too.`;
      if (short <= 0)
        return missing.some(({ why }) => why === "timeout")
          ? `Start ${servers(sids)}, or use 3.5.8, 3.6.1 or later: before, who waits for a server that does not answer holds up the votes to the others. Until then set the system property zookeeper.cnxTimeout=500.`
          : `Restart ${servers(looking)} one by one: they connect and vote anew. If they go on like that, compare their server lines and their versions; where zoo.cfg has groups or weights, give it, too.`;
      const isShut = missing.every(({ why }) => why === "timeout" || why === "no-route");
      if (pinged && isShut && !(unwalled && pinged === "all")) return pingHint(sids, pinged, open);
      if (missing.every(({ why }) => why === "no-route")) return noRouteHint(sids, unwalled, open);
      const mute = missing.flatMap(({ sid, why }) => (why === "mute" ? [sid] : []));
      if (mute.length > 0) {
        const others = sids.filter((sid) => !mute.includes(sid));
        return `${others.length === 0 ? "" : `Bring up ${servers(others)}. `}${servers(mute)} ${pluralForm(mute, "takes a connection", "take connections")}, and must call back: make the server lines equal on all servers, then restart ${servers(mute)}${mute.length === 1 ? ": it" : " one by one: they"} may still have an older list. If they are equal, see that the election port of ${servers(looking)} can be reached from there.`;
      }
      const unheard = missing.flatMap(({ sid, why }) => (why === "unheard" ? [sid] : []));
      if (unheard.length > 0) {
        const others = sids.filter((sid) => !unheard.includes(sid));
        return `${reconnectFix(unheard, looking)}${others.length === 0 ? "" : ` Bring up ${servers(others)}, too.`}`;
      }
      // Where nobody runs a connection is refused, or ends.
      if (missing.every(({ why }) => why === "timeout" || why === "no-route" || why === "silent"))
        return unwalled
          ? noFirewallHint(sids)
          : `Check that ${servers(sids)} ${pluralForm(sids, "is", "are")} up, and that nothing stands between: firewall, security group, route, for the election and the quorum port.`;
      const some = support.unit === "votes" && short < sids.length ? `${plural(short, "more server")} of ` : "";
      const isLocal = missing.every(({ why }) => why === "local");
      const elsewhere = ` ${first(looking)} calls ${pluralForm(sids, "it", "them")} on its own machine: if ${pluralForm(sids, "it runs", "they run")} elsewhere, start what forwards these ports (a sidecar, stunnel), or write real addresses into the server lines.`;
      return `Bring up ${some}${servers(sids)}.${isLocal ? elsewhere : ""}${voteless ? ` ${addVotersFix(voteless)}` : ""}`;
    },
  },
  "repeated-elections": {
    what: ({ elections, withinMs, triggers: why }) => {
      const reasons = why.map(({ reason, times }) => `${electionTriggers[reason] ?? reason} (${times})`);
      return `${elections} elections within ${duration(withinMs)}${reasons.length === 0 ? "" : `: ${list(reasons)}`}.`;
    },
    effect: () => "During each, nobody is served, and sessions may expire.",
    cure: ({ slowDisks }) =>
      slowDisks.length > 0
        ? `Begin with the slow ${pluralForm(slowDisks, "disk", "disks")} of ${servers(slowDisks)}.`
        : "Look for long pauses (GC), network losses and slow disks at those times.",
  },
  "two-leaders": {
    what: ({ leaders, hosts, both, lists }) => {
      const why = lists
        ? `, since ${list(lists.files)} ${pluralForm(lists.files, "has", "have")} other ${lists.ports ? "ports in the server lines" : "server lines"} than the rest`
        : "";
      return `${list([...(leaders.length > 0 ? [servers(leaders)] : []), ...hosts])} lead at the same time${both.length === 0 ? "" : `, and ${servers(both)} ${pluralForm(both, "follows", "follow")} both`}: there are two ensembles${why}.`;
    },
    effect: () => "What clients write to one is missing in the other.",
    cure: ({ leaders, lists }) => {
      const [odd, ...others] = lists?.sids ?? [];
      const right = leaders.filter((sid) => sid !== odd);
      return lists && odd !== undefined && others.length === 0
        ? `Stop S${odd} now, before more is written. The data of ${servers(right)} will be kept. ${resyncFromLeader([odd], { change: `Write the server lines into ${list(lists.files)} as the other servers have them.` })}`
        : joinServers("Make the server lines, ports included, equal on all servers.");
    },
  },
};
