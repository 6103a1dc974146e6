import type { ArrowLabel } from "../../../render/mermaid.ts";
import type { MessageEvent } from "../../../trace/format/protocol-events.ts";

/**
 * Returns undefined for messages that the sequence diagram leaves out, such as those about other znodes than
 * `onlyPath`.
 */
export function labelZnodeMessage({ kind, content = {} }: MessageEvent, onlyPath?: string): ArrowLabel | undefined {
  const { path, change, reason } = content;
  if (kind === "expired") return { text: "SessionExpired", kind: "reply" };
  if (onlyPath !== undefined && path !== onlyPath) return undefined;
  if (kind === "create" || kind === "delete") return { text: `${kind} ${path}` };
  if (kind === "children") return { text: `getChildren ${path}` };
  if (kind === "watch" && change === "deleted") return { text: `NodeDeleted ${path}` };
  if (kind === "created") return { text: `OK ${path}`, kind: "reply" };
  if (kind === "names") return { text: abbreviateNames(content["names"]), kind: "reply" };
  return kind === "failed" && reason === "exists" ? { text: "NodeExists", kind: "reply" } : undefined;
}

/** Only the first child decides who leads. */
function abbreviateNames(names: unknown): string {
  const [first = "", ...rest] = Array.isArray(names) ? names : [];
  return `[${first}${rest.length > 0 ? ", ..." : ""}]`;
}
