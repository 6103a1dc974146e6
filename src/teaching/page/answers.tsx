import type { PageMessages } from "../html-export/messages.en.ts";

interface Choice {
  readonly text: string;
  readonly isRight: boolean;
}

interface Props {
  readonly choices: readonly Choice[];
  /** The text of the user's choice. */
  readonly given: string | undefined;
  readonly messages: PageMessages;
  readonly onAnswer: (choice: Choice, index: number) => void;
}

/** After an answer, the user's choice and the right one are marked by a sign, a word and a colour. */
export function Answers({ choices, given, messages, onAnswer }: Props) {
  const isAnswered = given !== undefined;
  return (
    <p class="choices">
      {choices.map((choice, index) => {
        const { text, isRight } = choice;
        const isMarked = isAnswered && (isRight || text === given);
        const verdict = isRight ? "right" : "wrong";
        return (
          <button
            key={text}
            type="button"
            class={isMarked ? `answer ${verdict}` : "answer"}
            disabled={isAnswered}
            onClick={() => onAnswer(choice, index)}
          >
            {text} {isMarked && <b>{isRight ? `✓ ${messages.rightAnswer}` : `✗ ${messages.wrongAnswer}`}</b>}
          </button>
        );
      })}
    </p>
  );
}

export function Verdict({ isRight, messages }: { readonly isRight: boolean; readonly messages: PageMessages }) {
  const verdict = isRight ? "right" : "wrong";
  return <b class={`verdict ${verdict}`}>{messages[verdict]} </b>;
}
