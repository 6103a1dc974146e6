import { serverCell } from "../../messages/format-server-lists.ts";
import type { Block, Cell, Table } from "../../render/document.ts";
import type { Section } from "../../rounds/round-log.ts";
import type { LeaderAttempt } from "../../rounds/zab-progress.ts";
import { isQuorum, supportOf } from "../../trace/cluster/quorum.ts";
import { type Batch, batchOutcomeOf } from "../../writes/batches.ts";
import { mergeRanges, rangeOf } from "../../writes/zxid-set.ts";
import { votersAmong } from "../decisions.ts";
import { textCell } from "../message-tables/vote-table.ts";
import type { ZabContext } from "./context.ts";
import { formatZxidRange, zxidCell } from "./context.ts";
import { elapsedTimeColumn } from "./discovery.ts";
import type { Column } from "./table.ts";
import { buildMemberTable } from "./table.ts";

/** Only for real logs. */
export function renderServingTable({ leader, members }: LeaderAttempt, context: ZabContext): Block[] {
  const { zab, servers, simulated } = context;
  const serving = members.filter(({ broadcast }) => broadcast);
  const shown = serving.filter(({ sid }) => servers?.includes(sid) ?? true);
  if (simulated || shown.length === 0) return [];
  const columns: Column[] = [
    elapsedTimeColumn(({ broadcast }) => broadcast?.t, context),
    { head: zab.columns.lastZxid, cell: ({ broadcast }) => zxidCell(broadcast?.detail.zxid) },
  ];
  const epoch = serving.find(({ broadcast }) => broadcast?.detail.epoch !== undefined)?.broadcast?.detail.epoch;
  return [
    { kind: "subheading", text: zab.phases.broadcast, note: zab.under(leader, epoch) },
    { kind: "table", table: buildMemberTable(shown, leader, columns, context) },
  ];
}

export function renderWritesTable(section: Section, context: ZabContext): Block[] {
  const written = mergeSimilarBatches(
    section.batches.filter((batch) => isWrittenIn(section, batch)),
    context,
  );
  if (written.length === 0) return [];
  const { zab } = context;
  const leaders = new Set(written.map(leaderOf));
  const [leader] = leaders;
  const epoch = leader === undefined ? undefined : section.standings.get(leader)?.currentEpoch;
  const one = leaders.size === 1 && leader !== undefined && epoch !== undefined;
  return [
    {
      kind: "subheading",
      text: zab.phases.broadcast,
      ...(one && { note: zab.serves(leader, epoch) }),
    },
    { kind: "table", table: writtenTable(written, context) },
  ];
}

function writtenTable(batches: readonly Batch[], context: ZabContext): Table {
  const { columns } = context.zab;
  return {
    head: [columns.zxids, columns.proposedBy, columns.loggedBy],
    rows: batches.map((batch) => [
      textCell(formatZxidRange(batch.range, context)),
      textCell(nameOf(leaderOf(batch))),
      loggedCell(batch, context),
    ]),
    flexible: 2,
  };
}

function nameOf(sid: number | undefined): string {
  return sid === undefined ? "" : `S${sid}`;
}

/** Such as `S1,S2,S4 → 3 of 5 ✔ committed`. */
function loggedCell(batch: Batch, { cluster, messages, zab, signs }: ZabContext): Cell {
  const who = serverCell(votersAmong(cluster, batch.servers));
  const support = supportOf(cluster, batch.servers);
  const leader = leaderOf(batch);
  const has = `${who}${who && ` ${signs.arrow} `}${messages.amount(support)}`;
  switch (batchOutcomeOf(batch)) {
    case "committed":
      return [{ text: `${has} ${signs.check} ${zab.committed}`, breakAt: has.length, tone: "quorum" }];
    case "committed-lost":
    case "lost":
      return [{ text: `${has} ${zab.lostHere}`, breakAt: has.length, tone: "lost" }];
    case "open": {
      const isUnheard = isQuorum(support) && leader !== undefined;
      return [{ text: `${has} ${isUnheard ? zab.unheard(leader) : zab.onlyLogged}`, breakAt: has.length }];
    }
  }
}

function isWrittenIn({ written, commits }: Section, { range: [first, last], proposed, committed }: Batch): boolean {
  if (committed?.type === "commit" && commits.includes(committed)) return true;
  return written.some((event) => {
    if (event.type === "propose") return event === proposed;
    const [from, to] = rangeOf(event.zxid, event.count);
    return from <= first && last <= to;
  });
}

function leaderOf({ proposed, committed }: Batch): number | undefined {
  return proposed?.sid ?? committed?.sid;
}

function mergeSimilarBatches(batches: readonly Batch[], { cluster }: ZabContext): Batch[] {
  const keyOf = (batch: Batch) => `${leaderOf(batch)} ${batchOutcomeOf(batch)} ${votersAmong(cluster, batch.servers)}`;
  const found: Batch[] = [];
  for (const batch of batches) {
    const before = found.at(-1);
    const both = before && mergeRanges([before.range, batch.range]);
    if (before && both?.length === 1 && both[0] && keyOf(before) === keyOf(batch)) {
      found[found.length - 1] = { ...batch, range: both[0] };
    } else found.push(batch);
  }
  return found;
}
