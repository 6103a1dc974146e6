import { Fragment, type Ref } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { PageMessages } from "../html-export/messages.en.ts";
import type { PageFigure, PageLesson } from "../html-export/page-data.ts";
import { Answers, Verdict } from "./answers.tsx";
import { ElectionTableView } from "./election-table.tsx";
import { useKeys, useViewStart } from "./hooks.ts";
import { fillIn, keepVotesWhole } from "./text.ts";

interface Props {
  readonly lesson: PageLesson;
  readonly messages: PageMessages;
  readonly onBack: () => void;
  readonly onNext: () => void;
}

export function Reading({ lesson, messages, onBack, onNext }: Props) {
  return (
    <>
      <main class="lesson">
        <LessonText lines={lesson.lines} />
        <Figure figure={lesson.figure} messages={messages} />
      </main>
      <Footer back={messages.back} next={messages.parts.watch} onBack={onBack} onNext={onNext} />
    </>
  );
}

/** Such as `zk-elect lab`, `zk-elect status zk1,zk2` or `zk-elect trace logs/ | zk-elect explain`. */
const command = /(zk-elect \w+(?: \w+[/,][\w,]*)?(?: \| zk-elect \w+)?)/;

export function LessonText({ lines }: Pick<PageLesson, "lines">) {
  return (
    <div class="lesson-text">
      {lines.map((line) => (
        <p key={line}>
          {line
            .split(command)
            .map((part, index) => (index % 2 === 0 ? keepVotesWhole(part) : <code key={part}>{part}</code>))}
        </p>
      ))}
    </div>
  );
}

interface QuestionsProps extends Props {
  /** The index of the user's choice, for each answered question. */
  readonly given: readonly number[];
  /** What follows the last question. */
  readonly next: string;
  readonly onGiven: (given: readonly number[]) => void;
}

export function Questions({ lesson: { questions, more }, given, next, messages, ...on }: QuestionsProps) {
  const count = questions.length;
  const [index, setIndex] = useState(Math.min(given.length, count - 1));
  const section = useRef<HTMLElement>(null);
  const nextButton = useRef<HTMLButtonElement>(null);
  const choiceFor = (asked: number) => questions[asked]?.choices[given[asked] ?? -1];
  const chosen = choiceFor(index);
  useViewStart(index);
  useLayoutEffect(() => {
    if (!chosen) return;
    nextButton.current?.focus({ preventScroll: true });
    section.current?.scrollIntoView({ block: "nearest" });
  }, [given]);
  const question = questions[index];
  if (!question) throw new RangeError(`no question ${index}`);

  const isLast = index === count - 1;
  const right = given.filter((_, asked) => choiceFor(asked)?.isRight).length;
  const back = index === 0 ? on.onBack : () => setIndex(index - 1);
  const forward = isLast ? on.onNext : () => setIndex(index + 1);
  const startAgain = () => {
    on.onGiven([]);
    setIndex(0);
  };
  return (
    <>
      <main class="lesson" key={index}>
        <section class="question" ref={section}>
          <p class="quiet">{fillIn(messages.questionNumber, { number: index + 1, count })}</p>
          <h2 tabIndex={-1}>{keepVotesWhole(question.text)}</h2>
          <Answers
            choices={question.choices}
            given={chosen?.text}
            messages={messages}
            onAnswer={(_, choice) => on.onGiven([...given, choice])}
          />
          <p class="reason" aria-live="polite">
            {/* On the screen, "Wrong." would look like a judgement of the reason. */}
            {chosen && (
              <span class="screen-reader-only">
                <Verdict isRight={chosen.isRight} messages={messages} />
              </span>
            )}
            {chosen && keepVotesWhole(chosen.reason)}
          </p>
          {chosen && isLast && (
            <div class="result">
              <p class="intro">
                <b>{fillIn(messages.score, { right, count })}</b>
                <button type="button" class="small" onClick={startAgain}>
                  {messages.answerAgain}
                </button>
              </p>
              <p class="quiet">
                {messages.moreDetail} <code class="command">{more}</code>
              </p>
            </div>
          )}
        </section>
        {question.figure && <Figure figure={question.figure} messages={messages} />}
      </main>
      <Footer
        back={messages.back}
        next={isLast ? next : messages.nextQuestion}
        nextButton={nextButton}
        onBack={back}
        onNext={chosen && forward}
      />
    </>
  );
}

function Figure({ figure, messages }: { readonly figure: PageFigure; readonly messages: PageMessages }) {
  const { headline, legend, table, notes } = figure;
  return (
    <figure class="panel">
      {headline && <figcaption>{headline}</figcaption>}
      <div class="quiet">
        {legend.map((line) => (
          <p key={line}>{keepVotesWhole(line)}</p>
        ))}
      </div>
      <ElectionTableView table={table} messages={messages} />
      {notes.length > 0 && (
        <div class="notes">
          {notes.map(({ label, text }, index) => (
            <Fragment key={index}>
              {label !== undefined && <b>{label}</b>}
              <p>{keepVotesWhole(text)}</p>
            </Fragment>
          ))}
        </div>
      )}
    </figure>
  );
}

interface FooterProps {
  readonly back: string;
  readonly next: string;
  readonly nextButton?: Ref<HTMLButtonElement>;
  readonly onBack: () => void;
  /** Undefined while a question waits for its answer. */
  readonly onNext: (() => void) | undefined;
}

const screensPerKey = 0.7;

function Footer({ back, next, nextButton = null, onBack, onNext }: FooterProps) {
  // A presenter's remote sends PageDown and PageUp, which must not skip the rest of a long table.
  const pageDown = () => {
    const isAtEnd = scrollY + innerHeight >= document.documentElement.scrollHeight - 1;
    if (isAtEnd) onNext?.();
    else scrollBy(0, innerHeight * screensPerKey);
  };
  const pageUp = () => {
    if (scrollY <= 0) onBack();
    else scrollBy(0, -innerHeight * screensPerKey);
  };
  useKeys({ ArrowLeft: onBack, ArrowRight: onNext, PageDown: pageDown, PageUp: pageUp });
  return (
    <footer>
      <button type="button" class="back" onClick={onBack}>
        ‹ {back}
      </button>
      <button type="button" class="next" ref={nextButton} disabled={!onNext} onClick={onNext}>
        {next} ›
      </button>
    </footer>
  );
}
