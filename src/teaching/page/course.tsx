/** The way through the lessons: their list, the three parts of each, and what to try after the last. */
import { useState } from "preact/hooks";
import type { PageMessages } from "../html-export/messages.en.ts";
import type { PageLesson } from "../html-export/page-data.ts";
import type { Address } from "./address.ts";
import { Questions, Reading } from "./lesson.tsx";
import { fillIn } from "./text.ts";

export type CourseView = "list" | "read" | "watch" | "answer" | "next";

/** The URL keeps the current language, and the current lesson unless `fields` names another. */
export type LinkTo = (fields: Address) => string;

const addresses: Readonly<Record<CourseView, Address>> = {
  list: { show: "lessons" },
  read: {},
  watch: { scene: "1" },
  answer: { part: "questions" },
  next: { show: "lessons", part: "next" },
};

export function findCourseView({ show, part, scene }: Address): CourseView {
  if (show === "lessons") return part === "next" ? "next" : "list";
  if (part === "questions") return "answer";
  return scene ? "watch" : "read";
}

interface Props {
  /** Undefined outside the course. */
  readonly view: CourseView | undefined;
  readonly messages: PageMessages;
  readonly linkTo: LinkTo;
}

interface CourseProps extends Props {
  readonly lessons: readonly PageLesson[];
  /** Of the open lesson, from 1. */
  readonly number: number;
  readonly sceneCount: number;
  readonly onOpen: (fields: Address) => void;
}

/** Draws nothing while `Stage` plays the lesson's election, but keeps the answers given so far. */
export function Course(props: CourseProps) {
  const { view, lessons, number, sceneCount, messages, onOpen } = props;
  const [given, setGiven] = useState<readonly number[]>([]);
  if (view === "list") return <LessonList {...props} />;
  if (view === "next") return <WhatNext {...props} />;
  const lesson = lessons[number - 1];
  if (!lesson || view === "watch") return null;
  if (view === "read") {
    return (
      <Reading
        lesson={lesson}
        messages={messages}
        onBack={() => onOpen(addresses.list)}
        onNext={() => onOpen(addresses.watch)}
      />
    );
  }
  const isLast = number === lessons.length;
  return (
    <Questions
      lesson={lesson}
      given={given}
      next={isLast ? messages.whatNext : messages.nextLesson}
      messages={messages}
      onGiven={setGiven}
      onBack={() => onOpen({ scene: String(sceneCount) })}
      onNext={() => onOpen(isLast ? addresses.next : { show: String(number + 1) })}
    />
  );
}

/** The page of a single run has no examples and no lessons, and so no link. */
export function CourseLink({
  view,
  firstExample,
  messages,
  linkTo,
}: Props & { readonly firstExample: string | undefined }) {
  if (firstExample === undefined) return null;
  const isList = view === "list";
  return (
    <a class="button small course-link" href={linkTo(isList ? { show: firstExample } : addresses.list)}>
      {view && "‹ "}
      {isList ? messages.playground : messages.lessons}
    </a>
  );
}

export function LessonParts({ view, messages, linkTo }: Props) {
  return (
    <nav class="parts" aria-label={messages.lessonParts}>
      {(["read", "watch", "answer"] as const).map((part, index) => (
        <a key={part} href={linkTo(addresses[part])} aria-current={part === view ? "step" : undefined}>
          {index + 1}. {messages.parts[part]}
        </a>
      ))}
    </nav>
  );
}

function LessonList({ lessons, messages, linkTo }: CourseProps) {
  return (
    <main class="course">
      <p class="intro">
        {fillIn(messages.courseIntro, { count: lessons.length })}
        <a class="button next" href={linkTo({ show: "1" })}>
          {messages.startCourse} ›
        </a>
      </p>
      <ol class="cards">
        {lessons.map(({ title }, index) => (
          <li key={title}>
            <a class="button" href={linkTo({ show: String(index + 1) })}>
              <b>{index + 1}</b> <span>{title}</span>
            </a>
          </li>
        ))}
      </ol>
    </main>
  );
}

function WhatNext({ messages, linkTo }: Props) {
  return (
    <main class="course">
      <p>{messages.courseEnd}</p>
      <h2>{messages.onThisPage}</h2>
      <ul class="cards">
        {Object.entries(messages.experiments).map(([show, text]) => (
          <li key={show}>
            <a class="button" href={linkTo({ show, scene: "1" })}>
              {text} ›
            </a>
          </li>
        ))}
      </ul>
      <h2>{messages.inTerminal}</h2>
      {Object.entries(messages.commands).map(([command, text]) => (
        <p key={command}>
          {text} <code class="command">zk-elect {command}</code>
        </p>
      ))}
    </main>
  );
}
