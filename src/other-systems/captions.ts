import { firstTimeTest } from "../core/lists.ts";
import type { Language } from "../core/messages/languages.ts";
import { electionTableMessagesOf } from "../core/messages/translations.ts";
import type { ElectionTableRow } from "../core/render/election-table/table.ts";
import { sanitize } from "../core/text/strip-control-characters.ts";
import type { Topic } from "./caption-topics.ts";
import type { Fact, ProtocolModule, ShortFactMessages } from "./presenter.ts";
import { captionMessagesOf } from "./translations.ts";

/** `topics` has one list for each row. A row gets a caption for each topic, and at least one. */
export function renderCaptions(
  rows: readonly ElectionTableRow[],
  topics: readonly (readonly Topic[])[],
  presenter: ProtocolModule["presenter"],
  language: Language,
): string[][] {
  const messages = captionMessagesOf(language);
  const { ends } = electionTableMessagesOf(language);
  const office = presenter.leaderTitle(language);
  const factMessages: ShortFactMessages<Fact> = {
    ...presenter.messages(language),
    ...presenter.short?.messages(language),
    ...presenter.captions?.(language),
  };
  const isNew = firstTimeTest();
  const describeFact = (fact: Fact) => factMessages[fact.kind]?.(fact, isNew);

  const describeTopic = (topic: Topic): string | undefined => {
    switch (topic.kind) {
      case "fact":
        return describeFact(topic.fact);
      case "step":
        return messages.step(topic.step) ?? describeFact(topic.heading);
      case "initial":
      case "elected":
      case "resigned":
      case "outcome":
        return messages[topic.kind](office, topic.sids);
      case "vacancy":
        return messages.vacancy(office, topic.ms);
      case "overlap":
        return messages.overlap(office, topic.sids, topic.ms);
    }
  };

  return rows.map((row, rowIndex) => {
    const described = [row.caption, ...(topics[rowIndex] ?? []).map(describeTopic)];
    // Several Kafka partitions can produce the same sentence.
    const texts = [...new Set(described)].filter((text) => text !== undefined);
    // An explanation does not mention an attempt that repeats an earlier one.
    if (texts.length === 0) {
      texts.push(row.hasQuorum === undefined ? ends(row.label) : messages.attempt(office, row.hasQuorum));
    }
    return texts.map(sanitize);
  });
}
