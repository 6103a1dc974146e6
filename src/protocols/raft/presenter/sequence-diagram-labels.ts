import type { ArrowLabel } from "../../../render/mermaid.ts";
import type { MessageEvent } from "../../../trace/format/protocol-events.ts";

export function labelMessage({ kind, content = {} }: MessageEvent): ArrowLabel | undefined {
  const { term, asked, voteGranted } = content;
  if (kind === "RequestVote" || kind === "PreVote") return { text: `${kind}(term ${term})` };
  if (kind !== "RequestVoteResult" && kind !== "PreVoteResult") return undefined;
  return { text: `term ${asked}: voteGranted=${voteGranted}`, kind: "reply" };
}
