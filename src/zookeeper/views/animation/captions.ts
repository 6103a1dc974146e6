import type { BoardMessages } from "../../../locales/en/board.ts";
import type { AnimationMessages } from "../../locales/en/animation.ts";
import type { CaptionStatement } from "../../statements/caption-statement.ts";
import { type BoardNotation, formatBoardVote, formatBoardZxid } from "../common/notation.ts";
import type { PlannedScene } from "./scene.ts";

interface Context {
  readonly words: BoardMessages;
  readonly film: AnimationMessages;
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

function renderStatement(statement: CaptionStatement, { film, notation }: Context): string {
  switch (statement.kind) {
    case "initial":
      return film.initial(statement, formatBoardZxid(statement.zxid, notation));
    case "looking":
      return film.looking(statement);
    case "own-votes":
      return film.ownVotes(statement.sids);
    case "sent":
      return film.sent(statement.sids);
    case "taken":
      return film.taken(statement, formatBoardVote(statement.vote, notation));
    case "refused":
      return film.refused(statement);
    case "majority":
      return film.majority(statement, formatBoardVote(statement.vote, notation));
    case "waited":
      return film.waited(statement);
    case "leading":
      return film.leading(statement);
  }
}
