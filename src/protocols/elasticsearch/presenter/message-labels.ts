import type { ArrowLabel } from "../../../render/mermaid.ts";
import type { MessageEvent } from "../../../trace/format/protocol-events.ts";

/** Labels the pings that find the other nodes, and the join requests that act as votes, for the sequence diagram. */
export function labelMessage({ kind }: MessageEvent): ArrowLabel | undefined {
  if (kind === "ping" || kind === "join" || kind === "rejoin") return { text: kind };
  return kind === "join-refused" ? { text: kind, kind: "reply" } : undefined;
}
