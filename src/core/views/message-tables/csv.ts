import { formatCsvLine } from "../../render/csv.ts";
import type { RoundLog, Section, ServerRound } from "../../rounds/round-log.ts";
import { sanitize } from "../../text/strip-control-characters.ts";
import { voteJson } from "../../trace/format/encode-as-ndjson.ts";
import type {
  CommitEvent,
  EpochEvent,
  LoggedEvent,
  PhaseEvent,
  ProposeEvent,
  RefuseEvent,
  TallyEvent,
  ZxidRange,
} from "../../trace/format/events.ts";
import { toValidRanges } from "../../writes/zxid-set.ts";
import { hexZxid } from "../../zxid.ts";
import type { RoundSelection } from "./render.ts";

const columns = [
  "section",
  "t",
  "electionEpoch",
  "round",
  "server",
  "event",
  "from",
  "leader",
  "zxid",
  "peerEpoch",
  "state",
  "outcome",
  "by",
  "supporters",
  "quorum",
] as const;

type Record = Partial<globalThis.Record<string, string | number | boolean | null | undefined>>;

/** RFC 4180, with one line per event. */
export function roundLogToCsv(roundLog: RoundLog, selection: RoundSelection): string {
  const { rounds, servers, phases } = selection;
  const shownColumns = phases ? [...columns, ...zabColumns] : columns;
  const lines = [formatCsvLine(shownColumns)];
  const writtenTallies = new Set<TallyEvent>();
  roundLog.sections.forEach((section, index) => {
    const shown = section.rounds.filter(({ round }) => !rounds || (round >= rounds.from && round <= rounds.to));
    const records = shown.flatMap(({ round, rows }) => rows.flatMap((row) => rowRecords(round, row, writtenTallies)));
    for (const { t, sid, electionEpoch, round, leader, via, vote, supporters } of section.decisions) {
      const decided = { t, server: sid, electionEpoch, round, event: "decide", by: via };
      records.push({ ...decided, ...voteJson(vote), leader, supporters: supporters.join(" ") });
    }
    if (phases) records.push(...buildZabCsvRecords(section));
    for (const record of records) {
      if (servers && !servers.includes(Number(record.server))) continue;
      lines.push(formatCsvLine(shownColumns.map((column) => (column === "section" ? index + 1 : record[column]))));
    }
  });
  return `${lines.join("\r\n")}\r\n`;
}

function rowRecords(
  round: number,
  { sid, cast, heard, tally }: ServerRound,
  writtenTallies: Set<TallyEvent>,
): Record[] {
  const records: Record[] = heard.map(({ event }) => {
    const { t, electionEpoch, from, state, outcome, by } = event;
    return {
      t,
      electionEpoch,
      round,
      server: sid,
      event: "receive",
      from,
      state,
      outcome,
      by: sanitize(by),
      ...voteJson(event.vote),
    };
  });
  if (cast) {
    const { t, electionEpoch, by } = cast;
    records.push({ t, electionEpoch, round, server: sid, event: "vote", by, ...voteJson(cast.vote) });
  }
  if (tally && !writtenTallies.has(tally)) {
    writtenTallies.add(tally);
    const { t, electionEpoch, quorum } = tally;
    const supporters = tally.supporters.join(" ");
    records.push({
      t,
      electionEpoch,
      round,
      server: sid,
      event: "tally",
      ...voteJson(tally.vote),
      supporters,
      quorum,
    });
  }
  return records;
}

const zabColumns = ["epoch", "was", "mode", "why", "had", "drops", "gets", "count"] as const;

function buildZabCsvRecords({ phases, epochs, refusals, written, commits }: Section): Record[] {
  return [...phases, ...epochs, ...refusals, ...written, ...commits].sort((a, b) => a.t - b.t).map(recordOf);
}

type ZabEvent = PhaseEvent | EpochEvent | RefuseEvent | ProposeEvent | LoggedEvent | CommitEvent;

function recordOf(event: ZabEvent): Record {
  const record = { t: event.t, server: event.sid, event: event.type };
  switch (event.type) {
    case "phase": {
      const { leader, epoch, zxid, mode, why, from, discarded, received } = event.detail;
      const zxids = { zxid: hex(zxid), had: hex(from), drops: ranges(discarded), gets: ranges(received) };
      return { ...record, event: event.phase, leader, epoch, mode, why: why && sanitize(why), ...zxids };
    }
    case "epoch": {
      const { leader, file, epoch, was, heard } = event;
      return { ...record, event: file, leader, epoch, was, supporters: heard?.map(({ sid }) => sid).join(" ") };
    }
    case "refuse":
      return { ...record, from: event.from, zxid: hex(event.zxid), epoch: event.currentEpoch };
    case "propose":
      return { ...record, leader: event.sid, zxid: hex(event.zxid), count: event.count };
    case "logged":
      return { ...record, leader: event.leader, zxid: hex(event.zxid), count: event.count };
    case "commit": {
      const { sid, zxid, count, servers } = event;
      return { ...record, leader: sid, zxid: hex(zxid), count, supporters: servers.join(" ") };
    }
  }
}

function hex(zxid: bigint | undefined): string | undefined {
  return zxid === undefined ? undefined : hexZxid(zxid);
}

function ranges(list: readonly ZxidRange[] | undefined): string {
  return toValidRanges(list)
    .map(([first, last]) => (first === last ? hexZxid(first) : `${hexZxid(first)}-${hexZxid(last)}`))
    .join(" ");
}
