import type { ArrowLabel } from "../../../render/mermaid.ts";
import type { MessageEvent } from "../../../trace/format/protocol-events.ts";

export function labelMessage({ kind }: MessageEvent): ArrowLabel | undefined {
  if (kind === "ping" || kind === "join" || kind === "rejoin") return { text: kind };
  return kind === "join-refused" ? { text: kind, kind: "reply" } : undefined;
}
