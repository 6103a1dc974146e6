import { groupBy } from "../../lists.ts";
import { serverCell } from "../../messages/format-server-lists.ts";
import type { Cell, Table } from "../../render/document.ts";
import type { AttemptMember, LeaderAttempt } from "../../rounds/zab-progress.ts";
import { condenseThreshold } from "../../trace/cluster/servers.ts";
import type { ZabContext } from "./context.ts";

export interface Column {
  readonly head: string;
  readonly cell: (member: AttemptMember) => Cell;
  readonly flexible?: true;
  /** Lets a narrow terminal combine this column with the one headed `into`, under the heading `head`. */
  readonly joins?: { readonly into: string; readonly head: string };
}

const maxLabelLength = 12;

/** Leaves out empty columns. In a large ensemble, servers with identical cells share a row. */
export function buildMemberTable(
  members: readonly AttemptMember[],
  leader: LeaderAttempt["leader"],
  columns: readonly Column[],
  { cluster, messages, zab }: ZabContext,
): Table {
  const condensed = cluster.servers.length > condenseThreshold;
  const all = members.map((member) => ({ sid: member.sid, cells: columns.map(({ cell }) => cell(member)) }));
  const groups = groupBy(all, ({ sid, cells }) => (condensed && sid !== leader ? JSON.stringify(cells) : `S${sid}`));
  const rows = groups.map((same) => ({ sids: same.map(({ sid }) => sid), cells: same[0].cells }));
  const used = columns.map((_, at) => rows.some(({ cells }) => cells[at]?.some(({ text }) => text !== "")));
  const shown = columns.filter((_, at) => used[at]);
  const names = rows.map(({ sids: [sid = 0, ...more] }) => {
    if (more.length === 0) return sid === leader ? zab.leads(sid) : `S${sid}`;
    return serverCell([sid, ...more]);
  });
  const place = (head: string | undefined) => shown.findIndex((column) => column.head === head) + 1;
  const joining = shown.find(({ joins }) => joins && place(joins.into) > 0);
  const wraps = shown.findIndex(({ flexible }) => flexible) + 1;
  return {
    head: [condensed ? messages.columns.servers : messages.columns.server, ...shown.map(({ head }) => head)],
    rows: rows.map(({ cells }, at) => [[{ text: names[at] ?? "" }], ...cells.filter((_, column) => used[column])]),
    flexible: names.some((name) => name.length > maxLabelLength) ? 0 : wraps || undefined,
    ...(joining?.joins && {
      joins: { column: place(joining.head), into: place(joining.joins.into), head: joining.joins.head },
    }),
  };
}
