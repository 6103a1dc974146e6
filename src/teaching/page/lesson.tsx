import { useState } from "preact/hooks";
import type { PageMessages } from "../html-export/messages.en.ts";
import type { PageLesson, PageQuestion } from "../html-export/page-data.ts";
import { HtmlElectionTable } from "./election-table.tsx";
import { useKeys } from "./hooks.ts";

interface Props {
  readonly lesson: PageLesson;
  readonly messages: PageMessages;
}

export function LessonText({ lesson: { lines }, messages, onNext }: Props & { readonly onNext: () => void }) {
  useKeys({ ArrowRight: onNext, PageDown: onNext });
  return (
    <main class="lesson">
      {lines.map((line) => (
        <p key={line}>{line}</p>
      ))}
      <p>
        <button type="button" class="next" onClick={onNext}>
          {messages.see} ›
        </button>
      </p>
    </main>
  );
}

interface QuestionsProps extends Props {
  readonly onBack: () => void;
  readonly onNext: (() => void) | undefined;
}

export function Questions({ lesson: { questions }, messages, onBack, onNext }: QuestionsProps) {
  /** The index of each chosen answer. */
  const [given, setGiven] = useState<readonly number[]>([]);
  const shown = questions.slice(0, given.length + 1);
  const right = given.filter((choice, at) => questions[at]?.choices[choice]?.isRight).length;
  const isDone = given.length === questions.length;
  useKeys({ ArrowLeft: onBack });
  return (
    <main class="lesson">
      {shown.map((question, at) => (
        <Question key={at} question={question} given={given[at]} onAnswer={(choice) => setGiven([...given, choice])} />
      ))}
      <p class="choices">
        <button type="button" class="back" onClick={onBack}>
          ‹ {messages.back}
        </button>
        {isDone && (
          <b>
            {right} / {questions.length}
          </b>
        )}
        {isDone && onNext && (
          <button type="button" class="next" onClick={onNext}>
            {messages.nextLesson} ›
          </button>
        )}
      </p>
    </main>
  );
}

interface QuestionProps {
  readonly question: PageQuestion;
  readonly given: number | undefined;
  readonly onAnswer: (choice: number) => void;
}

function Question({ question: { above, electionTable, text, choices }, given, onAnswer }: QuestionProps) {
  return (
    <section>
      {electionTable && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users need the focus to scroll a wide table
        <div class="table-scroller" tabIndex={0}>
          <HtmlElectionTable {...electionTable} />
        </div>
      )}
      {above.map((line) => (
        <p key={line} class="quiet">
          {line}
        </p>
      ))}
      <h2>{text}</h2>
      <p class="choices">
        {choices.map((choice, at) => (
          <button
            key={choice.text}
            type="button"
            aria-pressed={at === given}
            disabled={given !== undefined && at !== given}
            onClick={() => given === undefined && onAnswer(at)}
          >
            {choice.text}
          </button>
        ))}
      </p>
      <p aria-live="polite">{given !== undefined && choices[given]?.feedback}</p>
    </section>
  );
}
