/** Checks the data behind the captions of the web page's animation against the raw trace events. */

import type { Moment } from "../../../src/core/render/animation.ts";
import type { TraceLine } from "../../../src/core/trace/format/events.ts";
import type { CaptionStatement } from "../../../src/core/views/animation/messages.en.ts";
import { checkWait } from "./check-steps.ts";
import { type Conditions, haveSameServers, isCountTrue, listFaults } from "./conditions.ts";
import { isSameVote, RawTrace, winningField } from "./raw-trace.ts";

/** `moment` is that of the picture below the caption. */
export type Caption = CaptionStatement & { readonly moment: Moment | undefined };

export function checkCaptions(captions: readonly Caption[], lines: readonly TraceLine[]): string[] {
  const raw = new RawTrace(lines);
  return captions.flatMap((one) => {
    const conditions = { ...checkMoment(one, raw), ...checkCaptionClaim(one, raw, lines) };
    return listFaults({ ...one, kind: `caption ${one.kind}` }, conditions);
  });
}

function checkMoment({ kind, events, moment }: Caption, raw: RawTrace): Conditions {
  if (!moment) return { "only logs have no steps": raw.isLog };
  const line = events.at(-1) ?? 1;
  const start = raw.all("step")[moment.steps - 1]?.t ?? 0;
  // A wait is shown until just before the first decision. The other captions cite what the picture shows.
  const isCurrent = kind === "waited" || kind === "majority" || kind === "refused";
  const lastChange = Math.max(0, ...[...raw.on("vote", events), ...raw.on("state", events)].map(({ t }) => t));
  return {
    "it happens in this step": raw.stepAt(line) === moment.steps,
    "it has happened by this time": isCurrent || moment.ms === undefined || lastChange <= start + moment.ms,
  };
}

export function checkCaptionClaim(statement: CaptionStatement, raw: RawTrace, lines: readonly TraceLine[]): Conditions {
  const line = statement.events.at(-1) ?? 1;
  const casts = raw.on("vote", statement.events);
  const isLooking = (sid: number) => raw.stateAt(sid, line) === "LOOKING" && !raw.isPausedAt(sid, line);
  switch (statement.kind) {
    case "initial": {
      const { leader, zxid, behind, ahead, isSame } = statement;
      const zxidOf = (sid: number) => raw.header.cluster.servers.find((one) => one.sid === sid)?.zxid ?? 0n;
      return {
        "it leads, with this zxid": raw.stateAt(leader, 1) === "LEADING" && zxidOf(leader) === zxid,
        "the others are behind or ahead":
          behind.every((sid) => zxidOf(sid) < zxid) && ahead.every((sid) => zxidOf(sid) > zxid),
        "all have the same zxid": !isSame || raw.sids.every((sid) => zxidOf(sid) === zxid),
      };
    }
    case "looking": {
      const participants = raw.header.cluster.servers.filter(
        ({ sid, role }) => role === "participant" && isLooking(sid),
      );
      const { mostHeard = statement.sids.length } = statement;
      const endOfStep = raw.all("step").find((step) => step.line > line)?.line ?? lines.length;
      return {
        "exactly these are LOOKING": haveSameServers(statement.sids, participants),
        "the count is right": isCountTrue(statement.support, statement.sids, line, raw),
        "it knows whether there is a leader": statement.hasLeader === raw.leadingAt(line).length > 0,
        "no voter collects more votes than stated": raw
          .all("tally")
          .filter((tally) => tally.line > line && tally.line < endOfStep && statement.sids.includes(tally.sid))
          .every(({ supporters }) => supporters.filter((sid) => statement.sids.includes(sid)).length <= mostHeard),
      };
    }
    case "states": {
      const isInState = (sid: number, state: string) => {
        const logged = raw.stateAt(sid, line);
        if (state === "silent") return logged !== "DOWN";
        if (state !== "down" && state !== "stopped") return logged === state;
        // A crash leaves no line in a log, so the trace may date it later, or not at all.
        const next = raw.all("state", sid).find((one) => one.line > line);
        return logged === "DOWN" || !next || next.to === "DOWN" || next.from === "DOWN";
      };
      return {
        "each server is in its state": statement.groups.every(({ state, sids }) =>
          sids.every((sid) => isInState(sid, state)),
        ),
      };
    }
    case "lost-roles":
      return {
        "each had a role, and is now LOOKING": statement.sids.every((sid) => {
          const change = raw.all("state", sid).findLast((state) => state.line <= line);
          return change?.to === "LOOKING" && change.from !== "DOWN";
        }),
      };
    case "own-votes":
    case "sent":
      return {
        "each first voted for itself":
          haveSameServers(statement.sids, casts) &&
          casts.every(({ sid, vote, was }) => vote.leader === sid && was === null),
        "those behind vote for themselves again, in a newer election": casts
          .filter(({ sid }) => statement.kind === "sent" && statement.behind.includes(sid))
          .every((first) => {
            const next = raw.all("vote", first.sid).find((later) => later.line > first.line);
            return next?.vote.leader === first.sid && next.electionEpoch > first.electionEpoch;
          }),
      };
    case "taken": {
      const { sids, vote, rule } = statement;
      const hasHeldLoser = ({ sid, line: changed }: { sid: number; line: number }) =>
        raw.all("vote", sid).some((old) => old.line < changed && (winningField(vote, old.vote) ?? "restart") === rule);
      return {
        "these servers cast this vote":
          haveSameServers(sids, casts) && casts.every((one) => isSameVote(one.vote, vote)),
        "this rule decided": casts.every(hasHeldLoser),
      };
    }
    case "refused": {
      const { sids, from, rule, events } = statement;
      const received = events.flatMap((at) => lines[at - 1] ?? []).filter((event) => event.type === "receive");
      return {
        "these servers received its vote":
          haveSameServers(sids, received) && received.every((one) => one.from === from && one.vote.leader === from),
        "they rejected it by this rule": received.every(({ outcome, by }) => outcome === "kept" && by === rule),
        "its sid is higher": sids.every((sid) => sid < from),
      };
    }
    case "majority": {
      const { sids, vote, support } = statement;
      const { have, of } = raw.countShown(sids, line);
      const isCounted = support.guessed !== undefined || (support.have === have && support.of === of);
      return {
        "they hold this vote": sids.every((sid) => isLooking(sid) && isSameVote(raw.voteAt(sid, line), vote)),
        "they are a quorum": isCounted && (support.have >= support.need || support.guessed !== undefined),
      };
    }
    case "waiting": {
      const { sid, ms, events } = statement;
      const [tally] = raw.on("tally", events);
      const nextStep = raw.all("step").find((step) => step.line > line);
      if (!tally || !nextStep) return { "it cites a count before another step": false };
      const since = lines.slice(line, nextStep.line).filter((event) => "sid" in event && event.sid === sid);
      const { finalizeWait = 200 } = (raw.header.cluster["timing"] ?? {}) as { finalizeWait?: number };
      return {
        "it has counted a quorum for itself":
          tally.sid === sid && tally.vote.leader === sid && raw.isQuorum(tally.supporters, line),
        "it still waits": isLooking(sid) && since.every(({ type }) => type !== "state" && type !== "vote"),
        "the times are right": ms === nextStep.t - tally.t && statement.finalizeWait === finalizeWait,
        "only a message prolongs the wait":
          ms <= finalizeWait || since.some((event) => event.type === "receive" && event.t >= nextStep.t - finalizeWait),
      };
    }
    case "waited": {
      const { finalizeWait = 200 } = (raw.header.cluster["timing"] ?? {}) as { finalizeWait?: number };
      return {
        ...checkWait(statement, raw),
        "a long wait is explained": statement.isRestarted || statement.ms <= finalizeWait * 1.1,
      };
    }
    case "leading": {
      const { leader, followers, rivals } = statement;
      const others = raw.leadingAt(line).filter((sid) => sid !== leader);
      return {
        "it is LEADING": raw.stateAt(leader, line) === "LEADING",
        "the followers follow it": followers.every(
          (sid) => raw.stateAt(sid, line) === "FOLLOWING" && raw.leaderOf(sid, line) === leader,
        ),
        // In logs, a leader may have crashed before any line shows it.
        "the other leaders are named": raw.isLog
          ? rivals.every((sid) => others.includes(sid))
          : String(rivals) === String(others),
      };
    }
  }
}
