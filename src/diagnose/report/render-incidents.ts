import type { Block } from "../../render/document.ts";
import { sanitize } from "../../text/strip-control-characters.ts";
import type { Names } from "../messages/names.ts";
import type { Diagnosis } from "../model/diagnosis.ts";
import type { Finding } from "../model/finding.ts";
import type { Incident } from "../model/incident.ts";
import type { DiagnoseMessages } from "./messages.en.ts";
import type { Chapter, Story } from "./story.ts";
import { chooseTimeFormat, timeOf } from "./times.ts";

/** The first lines of a report without lasting problems. */
export function openingBlock({ service, incidents }: Diagnosis, all: DiagnoseMessages, names: Names): Block {
  const messages = all.incidents;
  const finished = incidents.filter(({ to }) => to !== null);
  const sentences = [messages.works(service, names)];
  if (service.missing.length > 0) sentences.push(messages.missing(service.missing, names));
  if (finished.length > 0) sentences.push(messages.count(...countByKind(finished)));
  if (service.unlogged.length > 0) sentences.push(all.unlogged(service.unlogged, names));
  return { kind: "line", text: sentences.join(all.space), tone: "strong" };
}

function countByKind(incidents: readonly Incident[]): [outages: number, absences: number] {
  const outages = incidents.filter(({ kind }) => kind === "outage").length;
  return [outages, incidents.length - outages];
}

export function storyBlocks(
  { chapters, omitted }: Story,
  { hasEarlierIncidents }: Diagnosis,
  all: DiagnoseMessages,
  names: Names,
  findingBlocks: (finding: Finding) => Block[],
): Block[] {
  const messages = all.incidents;
  const when = chooseTimeFormat(chapters.flatMap(({ incident: { from, to } }) => [from, to ?? from]));
  const blocks: Block[] = [];
  for (const chapter of chapters) {
    const { incident } = chapter;
    const { from, to } = incident;
    const text =
      to === null
        ? messages.lasting(incident, when(from), names)
        : messages.finished(incident, when(from), chooseTimeFormat([from, to])(to), names);
    blocks.push({ kind: "heading", text }, ...eventBlocks(chapter, all, names));
    blocks.push(...chapter.findings.flatMap(findingBlocks).map((block) => indent(block, messages.finding)));
  }
  if (omitted.length > 0) {
    const longestMs = omitted.reduce((longest, { ms }) => Math.max(longest, ms), 0);
    blocks.push({ kind: "line", text: messages.omitted(...countByKind(omitted), longestMs) });
  }
  if (hasEarlierIncidents) blocks.push({ kind: "line", text: messages.earlier });
  return blocks;
}

function eventBlocks({ incident, unexplainedStop }: Chapter, all: DiagnoseMessages, names: Names): Block[] {
  const messages = all.incidents;
  const { events, hadTooFew } = incident;
  const cause = [messages.cause(incident, names), ...(hadTooFew ? [messages.hadTooFew] : [])];
  const when = chooseTimeFormat([incident.from, ...events.map(({ at }) => at)]);
  const blocks: Block[] = [{ kind: "entry", text: cause.join(all.space) }];
  for (const event of events) {
    const text = `${messages.event(event, names)} (${sanitize(event.file)}:${event.line})`;
    blocks.push({ kind: "entry", label: when(event.at), text });
  }
  if (unexplainedStop) blocks.push({ kind: "entry", text: messages.unexplainedStop(timeOf(unexplainedStop.at)) });
  return blocks;
}

function indent(block: Block, label: string): Block {
  if (block.kind === "heading") return { kind: "entry", label, text: block.text };
  return block.kind === "entry" ? { ...block, label: "" } : block;
}
