import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import type { PageData } from "../render/html/page-data.ts";
import { chooseLanguage, formatAddress } from "./address.ts";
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
  const lessons = data.lessons?.[language] ?? [];
  const isListed = data.scenarios?.some(({ name }) => name === address.show) || lessons[Number(address.show) - 1];
  const show = isListed ? address.show : (data.first ?? data.scenarios?.[0]?.name);
  const lesson = lessons[Number(show) - 1];
  const scenario = data.scenarios?.find(({ name }) => name === (lesson?.shows ?? show));
  const runWith = useRunner(engine, scenario?.description ?? data.description);
  const requested = parseChanges(address.changes ?? "");
  const run = runWith(requested.filter((change) => change !== undefined));
  const changes = run?.changes ?? [];
  const animation = (changes.length === 0 && data.animations[language]) || run?.animation(language);

  const scenes = animation?.scenes ?? [];
  const index = Math.max(0, Math.min(scenes.length, Math.floor(Number(address.scene)) || 1) - 1);
  const part = lesson && (address.part === "questions" ? "questions" : address.scene ? undefined : "text");
  const heading = scenes[index]?.isOver ? animation?.title : (animation?.subject ?? messages?.untitled);
  const title = (part ? lesson?.heading : heading) ?? "";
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
  const showRun = (next: Run, scene: number) =>
    navigate({ show, changes: formatChanges(next.changes), scene: String(scene + 1), server: undefined }, "push");
  /** Plays the new run from the point of the change. Returns false if the change is impossible. */
  const makeChange = (change: Change) => {
    const wanted = addChange(changes, change);
    const next = runWith(wanted);
    if (!next || next.changes.length < wanted.length) return false;
    showRun(next, findSceneAfter(next.animation(language).scenes, change));
    setPlaying(!prefersReducedMotion());
    return true;
  };
  const undo = () => {
    const [last, next] = [changes.at(-1), runWith(changes.slice(0, -1))];
    setPlaying(false);
    if (last && next) showRun(next, findSceneBefore(next.animation(language).scenes, last));
  };
  const steps = listSteps(scenes);
  const hasContents = !lesson && !address.scene && steps.length > maxStepsWithoutContents;
  const hasStage = !part && !hasContents;
  const why = changes.length === 0 && hasStage ? data.why?.[language] : undefined;

  return (
    <>
      <div class={hasStage ? "page fills-screen" : "page"}>
        <Header
          {...{ data, language, messages, show, title }}
          steps={hasStage ? steps : []}
          scene={index}
          onShow={(name) => open({ show: name })}
          onScene={goTo}
          onLanguage={(lang) => navigate({ lang })}
          onShare={
            hasStage
              ? () => {
                  setPlaying(false);
                  setSharing(true);
                }
              : undefined
          }
        />
        {lesson && part === "text" && <LessonText {...{ lesson, messages }} onNext={() => open({ scene: "1" })} />}
        {lesson && part === "questions" && (
          <Questions
            key={show}
            {...{ lesson, messages }}
            onBack={() => open({ scene: String(scenes.length) })}
            onNext={Number(show) < lessons.length ? () => open({ show: String(Number(show) + 1) }) : undefined}
          />
        )}
        {hasContents && <Contents {...{ steps, messages }} onOpen={(scene) => open({ scene: String(scene + 1) })} />}
        {hasStage && (
          <Stage
            key={show}
            {...{ animation, index, messages, isPlaying }}
            server={address.server}
            notice={changes.length < requested.length ? messages.skippedChanges : undefined}
            onScene={goTo}
            onServer={(server) => navigate({ server })}
            onPlaying={setPlaying}
            onChange={run && makeChange}
            onUndo={changes.length > 0 ? undo : undefined}
            onBeforeFirst={lesson && (() => open({}))}
            onAfterLast={lesson && (() => open({ part: "questions" }))}
          />
        )}
      </div>
      {why !== undefined && (
        <aside class="why">
          <pre>{why}</pre>
        </aside>
      )}
      {isSharing && (
        <ShareDialog
          {...{ messages, run, title }}
          link={location.href.replace(/#.*|$/s, () => formatAddress({ ...address, show, scene: String(index + 1) }))}
          builtin={changes.length === 0 ? scenario?.name : undefined}
          caption={scenes[index]?.caption ?? ""}
          onClose={() => setSharing(false)}
        />
      )}
    </>
  );
}

/** So that stepping, Undo and Back need no new simulation. */
const maxCachedRuns = 8;

function useRunner(engine: Engine | undefined, description: unknown): (changes: readonly Change[]) => Run | undefined {
  const runs = useMemo(() => new Map<string, Run | undefined>(), [description]);
  return (changes) => {
    const key = formatChanges(changes);
    if (!runs.has(key) && runs.size >= maxCachedRuns) runs.clear();
    if (!runs.has(key)) runs.set(key, engine?.(description, changes));
    return runs.get(key);
  };
}
