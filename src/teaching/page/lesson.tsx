import type { Ref } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Animation } from "../../core/render/animation.ts";
import type { PageMessages } from "../html-export/messages.en.ts";
import type { PageLesson, PageScreen } from "../html-export/page-data.ts";
import { splitAtCommands } from "../paragraph.ts";
import { Answers, answerKeys, Verdict } from "./answers.tsx";
import { ClosingPicture, Figure } from "./figure.tsx";
import { useKeys, useViewStart } from "./hooks.ts";
import type { SaveProgress } from "./progress.ts";
import { fillIn, keepVotesWhole } from "./text.ts";

interface Props {
  /** The label of the button that leaves this part of the lesson. */
  readonly next: string;
  readonly messages: PageMessages;
  readonly onBack: () => void;
  readonly onNext: () => void;
}

interface ReadingProps extends Props {
  readonly screen: PageScreen;
  readonly animation: Animation | undefined;
  readonly onWatch: () => void;
}

export function Reading({ screen, animation, next, messages, ...on }: ReadingProps) {
  const { title, paragraphs, figure, run } = screen;
  return (
    <>
      <main class="lesson reading" data-figure={figure.kind}>
        <section class="idea">
          <h2 tabIndex={-1}>{title}</h2>
          <LessonText paragraphs={paragraphs} />
          {run && (
            <button type="button" class="watch" onClick={on.onWatch}>
              {messages.watch} ›
            </button>
          )}
        </section>
        <div class="figures">
          <Figure figure={figure} messages={messages} />
          {animation && figure.kind === "table" && (
            <ClosingPicture table={figure.table} animation={animation} messages={messages} />
          )}
        </div>
      </main>
      <Footer back={messages.back} next={next} onBack={on.onBack} onNext={on.onNext} />
    </>
  );
}

export function LessonText({ paragraphs }: Pick<PageScreen, "paragraphs">) {
  return (
    <div class="lesson-text">
      {paragraphs.map((paragraph) => (
        <p key={paragraph}>
          {splitAtCommands(paragraph).map(({ text, isCommand }) =>
            isCommand ? <code key={text}>{text}</code> : keepVotesWhole(text),
          )}
        </p>
      ))}
    </div>
  );
}

interface QuestionsProps extends Props {
  readonly lesson: PageLesson;
  /** The index of the user's choice, for each answered question. */
  readonly given: readonly number[];
  readonly hasStorageFailed: boolean;
  readonly onSave: SaveProgress;
}

export function Questions({ lesson, given, hasStorageFailed, next, messages, ...on }: QuestionsProps) {
  const { id, questions, more } = lesson;
  const count = questions.length;
  const [wanted, setIndex] = useState(Math.min(given.length, count - 1));
  // Another tab may have deleted the answers.
  const index = Math.min(wanted, given.length);
  const section = useRef<HTMLElement>(null);
  const nextButton = useRef<HTMLButtonElement>(null);
  const choiceFor = (asked: number) => questions[asked]?.choices[given[asked] ?? -1];
  const chosen = choiceFor(index);
  useViewStart(index);
  useLayoutEffect(() => {
    if (!chosen) return;
    nextButton.current?.focus({ preventScroll: true });
    section.current?.scrollIntoView({ block: "nearest" });
  }, [given.length]);
  const question = questions[index];
  if (!question) throw new RangeError(`no question ${index}`);

  const isLast = index === count - 1;
  const right = given.filter((_, asked) => choiceFor(asked)?.isRight).length;
  const back = index === 0 ? on.onBack : () => setIndex(index - 1);
  const forward = isLast ? on.onNext : () => setIndex(index + 1);
  const answer = (choice: number, isRight: boolean) => {
    const score = { right: right + Number(isRight), of: count };
    setIndex(index);
    on.onSave({ answers: { [id]: [...given, choice] }, done: isLast ? { [id]: score } : {} });
  };
  const startAgain = () => on.onSave({ answers: { [id]: [] } });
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
            onAnswer={({ isRight }, choice) => answer(choice, isRight)}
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
              {hasStorageFailed && <p class="warning">{messages.notSaved}</p>}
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
  useKeys({ ArrowLeft: onBack, ArrowRight: onNext, PageDown: pageDown, PageUp: pageUp, ...answerKeys(!onNext) });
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
