import type { Block } from "../../render/document.ts";
import { sanitize } from "../../text/strip-control-characters.ts";
import { sortUnique } from "../../trace/lists.ts";
import type { Names } from "../messages/names.ts";
import type { Diagnosis } from "../model/diagnosis.ts";
import type { DiagnoseMessages } from "./messages.en.ts";
import type { FindingWriter } from "./render-findings.ts";
import { type Chapter, countByKind, type Story } from "./story.ts";
import { chooseTimeFormat, formatSpan, formatTime } from "./times.ts";

export function storyBlocks(
  { chapters, omitted, unexplainedStops }: Story,
  diagnosis: Diagnosis,
  all: DiagnoseMessages,
  names: Names,
  writer: FindingWriter,
): Block[] {
  const messages = all.incidents;
  const stopped = sortUnique(unexplainedStops.flatMap(({ sids }) => sids));
  const blocks: Block[] = [];
  for (const chapter of chapters) {
    const { incident, findings, restated } = chapter;
    const { from, to } = incident;
    const text =
      to === null
        ? messages.lasting(incident, formatTime(from, diagnosis), names)
        : messages.finished(incident, ...formatSpan(from, to, diagnosis), names);
    blocks.push({ kind: "heading", text }, ...eventBlocks(chapter, all, names));
    if (chapter.events.some((event) => event === unexplainedStops.at(-1)))
      blocks.push({ kind: "entry", text: messages.unexplainedStops(stopped, names) });
    // The fix of a symptom is to look for its cause. After a stop, that is known.
    if (restated[0] && incident.cause !== "stopped") blocks.push(...writer.writeFix(restated[0]));
    for (const finding of findings)
      blocks.push(...indent(writer.write(finding), finding.past ? undefined : messages.finding));
  }
  if (omitted.length > 0) {
    const longestMs = omitted.reduce((longest, { ms }) => Math.max(longest, ms), 0);
    blocks.push({ kind: "line", text: messages.omitted(...countByKind(omitted), longestMs) });
  }
  if (diagnosis.hasEarlierIncidents) blocks.push({ kind: "line", text: messages.earlier });
  return blocks;
}

function eventBlocks({ incident, events, isSequel }: Chapter, all: DiagnoseMessages, names: Names): Block[] {
  const messages = all.incidents;
  // A finding may show a cause that the incident cannot name, such as a full disk.
  const cause = incident.cause === null ? [] : [isSequel ? messages.sameCause : messages.cause(incident, names)];
  if (incident.hadTooFew && !isSequel) cause.push(messages.hadTooFew);
  const when = chooseTimeFormat([incident.from, ...events.map(({ at }) => at)]);
  const blocks: Block[] = cause.length === 0 ? [] : [{ kind: "entry", text: cause.join(all.space) }];
  for (const event of events) {
    const text = `${messages.event(event, names)} (${sanitize(event.file)}:${event.line})`;
    blocks.push({ kind: "entry", label: when(event.at), text });
  }
  return blocks;
}

function indent(blocks: readonly Block[], label: string | undefined): Block[] {
  return blocks.map((block) => {
    if (block.kind === "heading") return { kind: "entry", text: block.text, ...(label && { label }) };
    return block.kind === "entry" && label ? { ...block, label: "" } : block;
  });
}
