import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import type { Animation } from "../../core/render/animation.ts";
import type { PageMessages } from "../html-export/messages.en.ts";
import type { PageData } from "../html-export/page-data.ts";
import { type Address, chooseLanguage, formatAddress } from "./address.ts";
import { addChange, type Change, findSceneAfter, findSceneBefore, formatChanges, parseChanges } from "./changes.ts";
import { Course, CourseLink, type CourseView, findCourseView, LessonParts, type LinkTo } from "./course.tsx";
import type { Engine, Run } from "./engine.ts";
import { prefersReducedMotion, useAddress, useViewStart } from "./hooks.ts";
import { Contents, Header, listSteps } from "./navigation.tsx";
import { ShareDialog } from "./share-dialog.tsx";
import { Stage } from "./stage.tsx";

/** A longer scenario opens with a table of contents, unless the link names a scene. */
const maxStepsWithoutContents = 12;

export function Page({ data, engine }: { readonly data: PageData; readonly engine: Engine | undefined }) {
  const [isPlaying, setPlaying] = useState(false);
  const [isSharing, setSharing] = useState(false);
  const [address, navigate] = useAddress(() => setPlaying(false));
  const language = chooseLanguage(address.lang, data.language, navigator.languages);
  const messages = data.messages[language];
  const { show, lessons, lesson, scenario, view } = findSelection(data, address, language);
  const runWith = useRunner(engine, scenario?.description ?? data.description);
  const requested = parseChanges(address.changes ?? "");
  const run = runWith(requested.filter((change) => change !== undefined));
  const embedded = lesson?.animation ?? data.animations[language];
  const { changes, animation, scenes, index } = findPosition(embedded, run, address, language);
  const title = lesson?.heading ?? headingOf(view, animation, index, messages) ?? "";
  useViewStart(view ? `${show} ${view}` : "example");
  useLayoutEffect(() => {
    document.documentElement.lang = language;
    document.title = title;
  }, [language, title]);
  if (!messages) return null;

  const goTo = (scene: number) => navigate({ show, scene: String(scene + 1) });
  const open = (fields: Address) => {
    setPlaying(false);
    navigate({ show, changes: undefined, scene: undefined, part: undefined, server: undefined, ...fields }, "push");
  };
  const linkTo: LinkTo = (fields) => formatAddress({ show, lang: address.lang, ...fields });
  const { makeChange, undo } = createEditor(changes, runWith, language, (next, scene, plays) => {
    navigate({ show, changes: formatChanges(next.changes), scene: String(scene + 1), server: undefined }, "push");
    setPlaying(plays);
  });
  const share = () => {
    setPlaying(false);
    setSharing(true);
  };
  const steps = listSteps(scenes);
  const hasContents = !lesson && !address.scene && steps.length > maxStepsWithoutContents;
  const hasStage = view ? view === "watch" : !hasContents;
  const isUnchanged = changes.length === 0;

  return (
    <>
      <div class={hasStage ? "page fills-screen" : "page"} data-course={view}>
        <Header
          data={data}
          language={language}
          messages={messages}
          example={view ? undefined : show}
          link={<CourseLink view={view} firstExample={data.scenarios?.[0]?.name} messages={messages} linkTo={linkTo} />}
          title={title}
          steps={hasStage ? steps : []}
          scene={index}
          onShow={(name) => open({ show: name })}
          onScene={goTo}
          onLanguage={(lang) => navigate({ lang })}
          onShare={hasStage ? share : undefined}
        >
          {lesson && <LessonParts view={view} messages={messages} linkTo={linkTo} />}
        </Header>
        <Course
          view={view}
          lessons={lessons}
          number={Number(show)}
          sceneCount={scenes.length}
          messages={messages}
          linkTo={linkTo}
          onOpen={open}
          key={`course ${show}`}
        />
        {hasContents && (
          <Contents steps={steps} messages={messages} onOpen={(scene) => open({ scene: String(scene + 1) })} />
        )}
        {hasStage && animation && (
          <Stage
            key={show}
            animation={animation}
            index={index}
            messages={messages}
            isPlaying={isPlaying}
            server={address.server}
            notice={changes.length < requested.length ? messages.skippedChanges : undefined}
            lines={lesson?.lines}
            onScene={goTo}
            onServer={(server) => navigate({ server })}
            onPlaying={setPlaying}
            onChange={run && makeChange}
            onUndo={isUnchanged ? undefined : undo}
            onBeforeFirst={lesson && (() => open({}))}
            onAfterLast={lesson && (() => open({ part: "questions" }))}
          />
        )}
      </div>
      {isUnchanged && hasStage && <Why text={data.why?.[language]} />}
      {isSharing && (
        <ShareDialog
          messages={messages}
          run={run}
          title={title}
          link={location.href.replace(/#.*|$/s, () => formatAddress({ ...address, show, scene: String(index + 1) }))}
          builtin={isUnchanged ? scenario?.name : undefined}
          caption={scenes[index]?.caption ?? ""}
          onClose={() => setSharing(false)}
        />
      )}
    </>
  );
}

/** An unknown name in the address gives the page's first scenario or lesson. */
function findSelection(
  { scenarios = [], lessons: translations = [], first }: PageData,
  address: Address,
  language: string,
) {
  const lessons = translations.flatMap((lesson) => lesson[language] ?? []);
  const isList = address.show === "lessons" && lessons.length > 0;
  const isKnown = isList || scenarios.some(({ name }) => name === address.show) || lessons[Number(address.show) - 1];
  const show = isKnown ? address.show : (first ?? scenarios[0]?.name);
  const lesson = lessons[Number(show) - 1];
  return {
    show,
    lessons,
    lesson,
    scenario: scenarios.find(({ name }) => name === (lesson?.shows ?? show)),
    view: isList || lesson ? findCourseView(address) : undefined,
  };
}

function findPosition(embedded: Animation | undefined, run: Run | undefined, address: Address, language: string) {
  const changes = run?.changes ?? [];
  const animation = (changes.length === 0 && embedded) || run?.animation(language);
  const scenes = animation?.scenes ?? [];
  const index = Math.max(0, Math.min(scenes.length, Math.floor(Number(address.scene)) || 1) - 1);
  return { changes, animation, scenes, index };
}

function headingOf(
  view: CourseView | undefined,
  animation: Animation | undefined,
  index: number,
  messages: PageMessages | undefined,
) {
  if (view === "list") return messages?.course;
  if (view === "next") return messages?.whatNext;
  if (animation?.scenes[index]?.isOver) return animation.title;
  return animation?.subject ?? messages?.untitled;
}

function Why({ text }: { readonly text: string | undefined }) {
  if (text === undefined) return null;
  return (
    <aside class="why">
      <pre>{text}</pre>
    </aside>
  );
}

type Runner = (changes: readonly Change[]) => Run | undefined;

function createEditor(
  changes: readonly Change[],
  runWith: Runner,
  language: string,
  showRun: (run: Run, scene: number, plays: boolean) => void,
) {
  return {
    /** Plays the new run from the point of the change. Returns false if the change is impossible. */
    makeChange(change: Change): boolean {
      const wanted = addChange(changes, change);
      const next = runWith(wanted);
      if (!next || next.changes.length < wanted.length) return false;
      showRun(next, findSceneAfter(next.animation(language).scenes, change), !prefersReducedMotion());
      return true;
    },
    undo(): void {
      const last = changes.at(-1);
      const next = runWith(changes.slice(0, -1));
      if (last && next) showRun(next, findSceneBefore(next.animation(language).scenes, last), false);
    },
  };
}

/** So that stepping, Undo and Back need no new simulation. */
const maxCachedRuns = 8;

function useRunner(engine: Engine | undefined, description: unknown): Runner {
  const runs = useMemo(() => new Map<string, Run | undefined>(), [description]);
  return (changes) => {
    if (description === undefined) return undefined;
    const key = formatChanges(changes);
    if (!runs.has(key) && runs.size >= maxCachedRuns) runs.clear();
    if (!runs.has(key)) runs.set(key, engine?.(description, changes));
    return runs.get(key);
  };
}
