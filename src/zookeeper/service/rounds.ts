import type { TableOptions, Tables } from "../../protocols/api/protocol-service.ts";
import { blocksToMarkdown } from "../../render/markdown.ts";
import { type Style, signsOf } from "../../render/style.ts";
import { blocksToText } from "../../render/text.ts";
import type { ResultEvent, TraceLine } from "../../trace/format/events.ts";
import { StoryBuilder } from "../rounds/builder.ts";
import { storyToCsv } from "../views/message-tables/csv.ts";
import { type Selection, storyBlocks } from "../views/message-tables/sections.ts";
import { checkRounds, checkServers } from "./check-options.ts";

/** Every vote that was sent, round after round. */
export function roundsOf({ format, rounds, server, phases }: TableOptions, style: () => Style): Tables {
  let builder: StoryBuilder | undefined;
  return {
    add: (any) => {
      const line = any as TraceLine;
      if (line.type === "trace") {
        checkServers(server ?? [], line.cluster.servers);
        builder = new StoryBuilder(line, format !== "csv");
      } else if (line.type === "result") return print(line);
      else builder?.add(line);
      return undefined;
    },
  };

  function print(result: ResultEvent): string {
    const story = builder?.finish(result);
    if (!story) return "";
    const all = story.sections.flatMap((section) => section.rounds.map(({ round }) => round));
    checkRounds(rounds, all, "--rounds");
    const selection: Selection = { rounds, servers: server, phases };
    if (format === "csv") return storyToCsv(story, selection);
    const look = style();
    const blocks = storyBlocks(story, selection, look.messages, signsOf(look.ascii));
    return format === "markdown" ? blocksToMarkdown(blocks) : blocksToText(blocks, look);
  }
}
