import type { ElectionTableMessages } from "../../../messages/election-table.en.ts";
import type { CaptionStatement } from "../../explain/short/animation-caption-types.ts";
import { type ElectionTableNotation, formatElectionTableZxid, toElectionTableVoteText } from "../common/notation.ts";
import type { PlannedScene } from "./build-one-scene.ts";
import type { AnimationMessages } from "./messages.en.ts";

interface Context {
  readonly words: ElectionTableMessages;
  readonly messages: AnimationMessages;
  readonly notation: ElectionTableNotation;
}

export function renderCaption({ label, statement }: PlannedScene, context: Context): string {
  const { words } = context;
  return words.sentences([
    ...(label === undefined ? [] : [words.ends(label)]),
    ...(statement ? [renderStatement(statement, context)] : []),
  ]);
}

function renderStatement(statement: CaptionStatement, { messages, notation }: Context): string {
  switch (statement.kind) {
    case "initial":
      return messages.initial(statement, formatElectionTableZxid(statement.zxid, notation));
    case "looking":
      return messages.looking(statement);
    case "own-votes":
      return messages.ownVotes(statement.sids);
    case "sent":
      return messages.sent(statement.sids);
    case "taken":
      return messages.taken(statement, toElectionTableVoteText(statement.vote, notation));
    case "refused":
      return messages.refused(statement);
    case "majority":
      return messages.majority(statement, toElectionTableVoteText(statement.vote, notation));
    case "waited":
      return messages.waited(statement);
    case "leading":
      return messages.leading(statement);
  }
}
