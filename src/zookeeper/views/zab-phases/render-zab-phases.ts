import type { Block } from "../../../render/document.ts";
import { findLeaderAttempts } from "../../rounds/zab-progress.ts";
import { renderServingTable, renderWritesTable } from "./broadcast-phase-table.ts";
import { renderDiscovery } from "./discovery-phase-table.ts";
import type { ZabContext } from "./rendering-options.ts";
import { renderSynchronization } from "./synchronization-phase-table.ts";
import { describeSettledWrites } from "./writes.ts";

export function renderPhases(context: ZabContext): Block[] {
  const { section } = context;
  const blocks = findLeaderAttempts(section).flatMap((attempt) => [
    ...renderDiscovery(attempt, context),
    ...renderSynchronization(attempt, context),
    ...renderServingTable(attempt, context),
  ]);
  const settled = describeSettledWrites(section, context).map((text): Block => ({ kind: "line", text }));
  return [...blocks, ...settled, ...renderWritesTable(section, context)];
}
