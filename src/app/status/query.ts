import type { Language } from "../../messages/languages.ts";
import { renderScenario } from "../../status/as-scenario.ts";
import { assessEnsemble } from "../../status/assess-health.ts";
import { takeSnapshot } from "../../status/ensemble-to-scenario.ts";
import { buildEnsembleView, type EnsembleView } from "../../status/merge-server-reports.ts";
import { queryDetails, queryStates } from "../../status/query-servers.ts";
import { ChangeTracker } from "../../status/status-change-tracker.ts";
import type { StatusDocument } from "../../status/status-json-types.ts";
import { statusMessagesOf } from "../../status/translations.ts";
import type { Io } from "../files/io.ts";
import type { StatusInput } from "./addresses.ts";

export interface StatusResult {
  readonly status: StatusDocument;
  readonly view: EnsembleView;
}

export async function queryStatus({ targets, configured, send }: StatusInput): Promise<StatusResult> {
  const view = buildEnsembleView(await queryDetails(await queryStates(targets, send), send), configured);
  return { status: assessEnsemble(view), view };
}

/** Returns undefined if the servers reported too little. */
export function formatStatusScenario(
  { status, view }: StatusResult,
  language: Language,
): { readonly yaml: string; readonly caveats: readonly string[] } | undefined {
  const snapshot = status.next && status.next.outcome !== "unknown" ? takeSnapshot(view) : undefined;
  if (!snapshot) return undefined;
  const messages = statusMessagesOf(language);
  const doubts = status.next?.doubts.filter((doubt) => doubt !== "sids") ?? [];
  const caveats = [
    ...(snapshot.hasRealSids ? [] : [messages.yaml.numbered]),
    ...doubts.map((doubt) => messages.doubts[doubt]),
  ];
  return { yaml: renderScenario(snapshot, caveats, messages), caveats };
}

/**
 * Yields the status at the start and after each change. Every request adds a line to the server's log, so a poll sends
 * only `srvr`, and asks for details only after a change.
 */
export async function* watchStatus(input: StatusInput, intervalMs: number, io: Io): AsyncGenerator<StatusDocument> {
  const { configured, send, network } = input;
  const tracker = new ChangeTracker();
  let { targets } = input;
  for (let isFirst = true; ; isFirst = false) {
    const startMs = io.elapsedMs();
    const states = await queryStates(targets, send);
    const changes = tracker.add({ reports: states, startMs, endMs: io.elapsedMs() });
    if (isFirst || changes.length > 0) {
      const at = network.timestamp();
      const reports = await queryDetails(states, send);
      // Remember the sids, because a server does not report its sid once it stops serving clients.
      targets = reports.map(({ target, sid }) => (sid === undefined ? target : { ...target, sid }));
      yield { ...assessEnsemble(buildEnsembleView(reports, configured)), at, changes };
    }
    await network.sleep(Math.max(0, startMs + intervalMs - io.elapsedMs()));
  }
}
