import { WipedWinnerTracker } from "../../explain/wiped-winner.ts";
import { electionTableMessagesOf } from "../../messages/translations.ts";
import { checkStep, type TableOptions, type TracePrinter } from "../../protocol-service.ts";
import { renderBlocks } from "../../render/print.ts";
import { type Style, symbolsFor } from "../../render/style.ts";
import { RoundLogBuilder } from "../../rounds/round-log-builder.ts";
import type { ResultEvent, TraceLine } from "../../trace/format/events.ts";
import { checkRounds, checkServers } from "../check-options.ts";
import { roundLogToCsv } from "./csv.ts";
import { type RoundSelection, renderMessageTables } from "./render.ts";

export function createRoundsPrinter(
  { format, rounds, server, phases, step }: TableOptions,
  style: () => Style,
): TracePrinter {
  let builder: RoundLogBuilder | undefined;
  let wipes: WipedWinnerTracker | undefined;
  return {
    add: (anyLine) => {
      const line = anyLine as TraceLine;
      if (line.type === "trace") {
        checkServers(server ?? [], line.cluster.servers);
        builder = new RoundLogBuilder(line, format !== "csv");
        wipes = new WipedWinnerTracker(line);
      } else if (line.type === "result") return print(line);
      else {
        builder?.add(line);
        wipes?.add(line);
      }
      return undefined;
    },
  };

  function print(result: ResultEvent): string {
    const roundLog = builder?.finish(result);
    if (!roundLog) return "";
    const roundNumbers = roundLog.sections.flatMap((section) => section.rounds.map(({ round }) => round));
    checkRounds(rounds, roundNumbers, "--rounds");
    const selection: RoundSelection = { rounds, servers: server, phases };
    if (format === "csv") return roundLogToCsv(roundLog, selection);
    checkStep(step, { steps: roundLog.sections.filter((section) => section.step) });
    const outputStyle = style();
    const blocks = renderMessageTables(
      roundLog,
      { ...selection, step },
      outputStyle.messages,
      symbolsFor(outputStyle.ascii),
    );
    const wipedWinner = wipes?.found;
    if (wipedWinner && (step === undefined || step === wipedWinner.step)) {
      const text = electionTableMessagesOf(outputStyle.messages.language).wipedWinner(wipedWinner);
      blocks.push({ kind: "line", text });
    }
    return renderBlocks(blocks, format, outputStyle);
  }
}
