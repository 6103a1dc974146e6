import { languages } from "../../messages/languages.ts";
import { electionTableMessagesOf, protocolMessagesOf } from "../../messages/translations.ts";
import type { Animation } from "../../render/animation/animation-types.ts";
import { animateElectionTable } from "../../render/animation/from-table.ts";
import { titleOf } from "../../render/headings.ts";
import { blocksToMermaid, type DiagramMessage } from "../../render/mermaid.ts";
import { eventsToCsv } from "../../render/non-zookeeper-protocols/csv.ts";
import { buildProtocolTableBlocks } from "../../render/non-zookeeper-protocols/network-message-tables.ts";
import { isPicture, printElectionTable } from "../../render/picture/picture-formats.ts";
import { type Style, symbolsFor } from "../../render/style.ts";
import { renderBlocks } from "../../render/text-or-markdown.ts";
import { toJson } from "../../trace/format/encode-as-ndjson.ts";
import type { Header } from "../../trace/format/events.ts";
import {
  isHeader,
  isResult,
  type MessageEvent,
  type ProtocolEvent,
  type ProtocolResult,
  type ProtocolTrace,
} from "../../trace/format/protocol-events.ts";
import { lineOf, type Segment, viewOf } from "../../trace/trace-view.ts";
import type { ProtocolModule } from "../api/define-protocol.ts";
import type { TableOptions, TracePrinter } from "../api/protocol-interface.ts";
import { checkStep } from "../api/validate-step-number.ts";

export function createTracePrinter(
  presenter: ProtocolModule["presenter"],
  options: TableOptions,
  style: () => Style,
): TracePrinter {
  let header: Header | undefined;
  const events: ProtocolEvent[] = [];
  return {
    add: (line) => {
      if (isHeader(line)) header = line;
      else if (!isResult(line)) events.push(line as ProtocolEvent);
      else if (header) return print({ header, events, result: line as ProtocolResult });
      return undefined;
    },
  };

  function print(trace: ProtocolTrace): string {
    const { format } = options;
    if (format === "csv")
      return eventsToCsv(
        trace.events.map((event) => toJson(event)),
        presenter.columns,
      );
    if (format === "animation") return JSON.stringify(animationsOf(presenter, trace));
    const outputStyle = style();
    const { messages } = outputStyle;
    const { language } = messages;
    const signs = symbolsFor(outputStyle.ascii);
    const { full = false, step } = options;
    checkStep(step, viewOf(trace));
    if (presenter.electionTable && (isPicture(format) || !options.messages)) {
      const electionTable = presenter.electionTable(trace, { language, signs, full, step, isSlide: isPicture(format) });
      if (format === "mermaid")
        return blocksToMermaid(electionTable, findElectionMessages(presenter, trace), {
          words: electionTableMessagesOf(language),
          full,
        });
      return printElectionTable(electionTable, { format, command: options.command }, outputStyle);
    }
    const renderSegment = (segment: Segment<ProtocolEvent>) => presenter.section(segment, trace, language, signs);
    const words = protocolMessagesOf(language);
    const blocks = buildProtocolTableBlocks(trace, renderSegment, {
      messages,
      words,
      signs,
      leaderTitle: presenter.leaderTitle(language),
      step,
    });
    return renderBlocks(blocks, format, outputStyle);
  }
}

function findElectionMessages(
  { labelMessage }: ProtocolModule["presenter"],
  { events }: ProtocolTrace,
): DiagramMessage[] {
  return events.flatMap((event, index): DiagramMessage[] => {
    if (event.type !== "message") return [];
    const message = event as MessageEvent;
    const label = labelMessage(message);
    return label ? [{ ...label, line: lineOf(index), from: message.from, to: message.to }] : [];
  });
}

function animationsOf(
  presenter: ProtocolModule["presenter"],
  trace: ProtocolTrace,
): Record<string, Animation | undefined> {
  const options = { signs: symbolsFor(false), full: true, step: undefined, isSlide: true };
  const messages = findElectionMessages(presenter, trace);
  return Object.fromEntries(
    languages.map((language) => {
      const blocks = presenter.electionTable?.(trace, { ...options, language }) ?? [];
      return [language, animateElectionTable(blocks, messages, titleOf(trace.header, language))];
    }),
  );
}
