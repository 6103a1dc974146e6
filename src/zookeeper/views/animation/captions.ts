import type { BoardMessages } from "../../../locales/en/board.ts";
import type { AnimationMessages } from "../../locales/en/animation.ts";
import type { CaptionStatement } from "../../statements/caption-statement.ts";
import { type BoardNotation, formatBoardVote, formatBoardZxid } from "../common/notation.ts";
import type { PlannedScene } from "./scene.ts";

interface Context {
  readonly words: BoardMessages;
  readonly animation: AnimationMessages;
  readonly notation: BoardNotation;
}

/** Renders a scene's caption: the label of its row on the board, then its statement. It has at least one of them. */
export function renderCaption({ label, statement }: PlannedScene, context: Context): string {
  const { words } = context;
  return words.sentences([
    ...(label === undefined ? [] : [words.ends(label)]),
    ...(statement ? [renderStatement(statement, context)] : []),
  ]);
}

function renderStatement(statement: CaptionStatement, { animation, notation }: Context): string {
  switch (statement.kind) {
    case "initial":
      return animation.initial(statement, formatBoardZxid(statement.zxid, notation));
    case "looking":
      return animation.looking(statement);
    case "own-votes":
      return animation.ownVotes(statement.sids);
    case "sent":
      return animation.sent(statement.sids);
    case "taken":
      return animation.taken(statement, formatBoardVote(statement.vote, notation));
    case "refused":
      return animation.refused(statement);
    case "majority":
      return animation.majority(statement, formatBoardVote(statement.vote, notation));
    case "waited":
      return animation.waited(statement);
    case "leading":
      return animation.leading(statement);
  }
}
