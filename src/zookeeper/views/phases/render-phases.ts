import type { Block } from "../../../render/output-block-types.ts";
import { findLeaderAttempts } from "../../rounds/leadership-attempts.ts";
import { renderServingTable, renderWritesTable } from "./broadcast.ts";
import { renderDiscovery } from "./discovery.ts";
import type { ZabContext } from "./render-context.ts";
import { renderSynchronization } from "./synchronization.ts";
import { describeSettledWrites } from "./write-outcomes.ts";

/** Renders the discovery, synchronization and broadcast tables that follow an election's vote tables. */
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
