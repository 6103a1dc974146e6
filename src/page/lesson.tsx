/** The components for a lesson's text, shown before its animation, and its questions, shown afterwards. */
import { useState } from "preact/hooks";
import type { PageLesson, PageMessages, PageQuestion } from "../render/animation/page-data.ts";

interface Props {
  readonly lesson: PageLesson;
  readonly words: PageMessages;
}

export function LessonText({ lesson: { heading, lines }, words, onNext }: Props & { readonly onNext: () => void }) {
  return (
    <article class="lesson">
      <h2>{heading}</h2>
      {lines.map((line) => (
        <p key={line}>{line}</p>
      ))}
      <button type="button" class="next" onClick={onNext}>
        {words.see} ›
      </button>
    </article>
  );
}

/** Shows a lesson's questions, revealing each one after the previous one is answered. */
export function Questions({
  lesson: { heading, questions },
  words,
  onNext,
}: Props & { readonly onNext: (() => void) | undefined }) {
  /** The index of the chosen answer for each answered question. */
  const [given, setGiven] = useState<readonly number[]>([]);
  const shown = questions.slice(0, given.length + 1);
  const right = given.filter((choice, at) => questions[at]?.choices[choice]?.isRight).length;
  return (
    <article class="lesson">
      <h2>{heading}</h2>
      {shown.map((question, at) => (
        <Question
          key={question.text}
          question={question}
          given={given[at]}
          onAnswer={(choice) => setGiven([...given, choice])}
        />
      ))}
      {given.length === questions.length && (
        <p>
          <b>
            {right} / {questions.length}
          </b>{" "}
          {onNext && (
            <button type="button" class="next" onClick={onNext}>
              {words.nextLesson} ›
            </button>
          )}
        </p>
      )}
    </article>
  );
}

interface Asked {
  readonly question: PageQuestion;
  readonly given: number | undefined;
  readonly onAnswer: (choice: number) => void;
}

function Question({ question: { above, board, text, choices }, given, onAnswer }: Asked) {
  return (
    <section>
      {board && (
        <div class="board">
          <table>
            <thead>
              <tr>
                <td />
                {board.columns.map((column) => (
                  <th key={column} scope="col">
                    {column}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {board.rows.map(({ label, cells }) => (
                <tr key={label}>
                  <th scope="row">{label}</th>
                  {cells.map((cell, column) => (
                    <td key={board.columns[column]}>{cell}</td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
      {above.map((line) => (
        <p key={line} class="quiet">
          {line}
        </p>
      ))}
      <h3>{text}</h3>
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
