import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import type { Animation } from "../../core/render/animation.ts";
import type { PageMessages } from "../html-export/messages.en.ts";
import type { PageData, PageLesson } from "../html-export/page-data.ts";
import { type Address, chooseLanguage, formatAddress } from "./address.ts";
import { addChange, type Change, findSceneAfter, findSceneBefore, formatChanges, parseChanges } from "./changes.ts";
import type { Engine, Run } from "./engine.ts";
import { prefersReducedMotion, useAddress } from "./hooks.ts";
import { LessonText, Questions } from "./lesson.tsx";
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
  const { show, lesson, scenario, nextLesson } = findSelection(data, address, language);
  const runWith = useRunner(engine, scenario?.description ?? data.description);
  const requested = parseChanges(address.changes ?? "");
  const run = runWith(requested.filter((change) => change !== undefined));
  const { changes, animation, scenes, index } = findPosition(data, run, address, language);
  const part = lesson && lessonPartOf(address);
  const title = (part ? lesson?.heading : headingOf(animation, index, messages)) ?? "";
  useLayoutEffect(() => {
    document.documentElement.lang = language;
    document.title = title;
  }, [language, title]);
  if (!animation || !messages) return null;

  const goTo = (scene: number) => navigate({ show, scene: String(scene + 1) });
  const open = (fields: { show?: string; scene?: string; part?: string }) => {
    setPlaying(false);
    navigate({ show, changes: undefined, scene: undefined, part: undefined, server: undefined, ...fields }, "push");
  };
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
  const hasStage = !part && !hasContents;
  const isUnchanged = changes.length === 0;

  return (
    <>
      <div class={hasStage ? "page fills-screen" : "page"}>
        <Header
          data={data}
          language={language}
          messages={messages}
          show={show}
          title={title}
          steps={hasStage ? steps : []}
          scene={index}
          onShow={(name) => open({ show: name })}
          onScene={goTo}
          onLanguage={(lang) => navigate({ lang })}
          onShare={hasStage ? share : undefined}
        />
        {lesson && part && (
          <LessonPart
            key={show}
            lesson={lesson}
            part={part}
            messages={messages}
            onWatch={() => open({ scene: "1" })}
            onBack={() => open({ scene: String(scenes.length) })}
            onNext={nextLesson === undefined ? undefined : () => open({ show: nextLesson })}
          />
        )}
        {hasContents && (
          <Contents steps={steps} messages={messages} onOpen={(scene) => open({ scene: String(scene + 1) })} />
        )}
        {hasStage && (
          <Stage
            key={show}
            animation={animation}
            index={index}
            messages={messages}
            isPlaying={isPlaying}
            server={address.server}
            notice={changes.length < requested.length ? messages.skippedChanges : undefined}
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
function findSelection({ scenarios = [], lessons, first }: PageData, address: Address, language: string) {
  const ownLessons = lessons?.[language] ?? [];
  const isListed = scenarios.some(({ name }) => name === address.show) || ownLessons[Number(address.show) - 1];
  const show = isListed ? address.show : (first ?? scenarios[0]?.name);
  const lesson = ownLessons[Number(show) - 1];
  return {
    show,
    lesson,
    scenario: scenarios.find(({ name }) => name === (lesson?.shows ?? show)),
    nextLesson: Number(show) < ownLessons.length ? String(Number(show) + 1) : undefined,
  };
}

function findPosition({ animations }: PageData, run: Run | undefined, address: Address, language: string) {
  const changes = run?.changes ?? [];
  const animation = (changes.length === 0 && animations[language]) || run?.animation(language);
  const scenes = animation?.scenes ?? [];
  const index = Math.max(0, Math.min(scenes.length, Math.floor(Number(address.scene)) || 1) - 1);
  return { changes, animation, scenes, index };
}

interface LessonPartProps {
  readonly lesson: PageLesson;
  readonly part: "text" | "questions";
  readonly messages: PageMessages;
  readonly onWatch: () => void;
  readonly onBack: () => void;
  readonly onNext: (() => void) | undefined;
}

function LessonPart({ part, onWatch, onBack, onNext, ...shared }: LessonPartProps) {
  if (part === "text") return <LessonText {...shared} onNext={onWatch} />;
  return <Questions {...shared} onBack={onBack} onNext={onNext} />;
}

/** Undefined while the lesson's animation is shown. */
function lessonPartOf({ part, scene }: Address): "text" | "questions" | undefined {
  if (part === "questions") return part;
  return scene ? undefined : "text";
}

function headingOf(animation: Animation | undefined, index: number, messages: PageMessages | undefined) {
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
    const key = formatChanges(changes);
    if (!runs.has(key) && runs.size >= maxCachedRuns) runs.clear();
    if (!runs.has(key)) runs.set(key, engine?.(description, changes));
    return runs.get(key);
  };
}
