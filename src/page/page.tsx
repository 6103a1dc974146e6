import { useEffect, useLayoutEffect, useMemo, useState } from "preact/hooks";
import type { Animation } from "../render/animation/animation.ts";
import { sceneToSvg } from "../render/animation/draw-board.ts";
import type { PageData } from "../render/animation/page-data.ts";
import { AnimationProvider } from "./animation-provider.ts";
import type { Change } from "./changes.ts";
import { Contents } from "./contents.tsx";
import { Header } from "./header.tsx";
import { LessonText, Questions } from "./lesson.tsx";
import { createSceneQuestion } from "./question.ts";
import { saveText, toSafeFileName } from "./save.ts";
import { savePng } from "./save-png.ts";
import { ServerDetails } from "./server-details.tsx";
import { useSize } from "./size.ts";
import { WhatIfPanel } from "./what-if-panel.tsx";

/** Returns how long autoplay shows a scene, in ms, based on the length of its caption. */
function readingMs({ caption }: Animation["scenes"][number]): number {
  return 1400 + caption.length * 45;
}

/**
 * Parses the URL fragment, which stores the current view so that it can be linked:
 * `#show=partition&scene=5&server=4&lang=zh-CN`.
 */
function readUrlState(): URLSearchParams {
  return new URLSearchParams(location.hash.slice(1));
}

/** An animation with more steps than this opens at a table of contents, unless the URL names a scene. */
const maxStepsWithoutContents = 12;

/** The root component: plays an election scene by scene, with lessons and what-if controls. */
export function Page({ data }: { readonly data: PageData }) {
  const [language, setLanguage] = useState(readUrlState().get("lang") ?? data.language);
  const [at, setAt] = useState(Math.max(0, Number(readUrlState().get("scene") ?? 1) - 1));
  const [server, setServer] = useState<string | undefined>(readUrlState().get("server") ?? undefined);
  const [isListed, setListed] = useState(!readUrlState().has("scene"));
  const [isPlaying, setPlaying] = useState(false);
  const [isAsking, setAsking] = useState(false);
  /** The index of the scene at which a quiz question is open, or -1. */
  const [askedAt, setAskedAt] = useState(-1);
  /** The feedback on the last answer, and the index of the scene that shows it. */
  const [verdict, setVerdict] = useState<{ readonly at: number; readonly text: string | undefined } | undefined>(
    undefined,
  );
  const [changes, setChanges] = useState<readonly Change[]>([]);
  const [shown, setShown] = useState(() => firstShown(data));
  const [part, setPart] = useState<"text" | "animation" | "questions">(
    readUrlState().has("scene") ? "animation" : "text",
  );
  const { width, height } = useSize();

  const lesson = typeof shown === "number" ? (data.lessons?.[language] ?? [])[shown - 1] : undefined;
  const scenario = lesson?.shows ?? shown;
  const description = data.scenarios?.find(({ name }) => name === scenario)?.description ?? data.description;
  const projector = useMemo(() => new AnimationProvider(data), [data]);
  const { animations, error } = useMemo(() => projector.animationsOf(description, changes), [description, changes]);
  const animation = animations[language] ?? animations["en"] ?? Object.values(animations)[0];
  const words = data.words[language] ?? data.words["en"];
  const last = (animation?.scenes.length ?? 1) - 1;
  const index = Math.min(at, last);
  const scene = animation?.scenes[index];
  const column = animation?.columns.findIndex((name) => shortName(name) === server) ?? -1;
  const chosen = column < 0 ? undefined : column;
  const setChosen = (to: number | undefined) =>
    setServer(to === undefined ? undefined : shortName(animation?.columns[to] ?? ""));
  const go = (to: number) => setAt(Math.max(0, Math.min(last, to)));
  // Use the latest state, because key presses can arrive faster than scenes are rendered.
  const move = (by: number) => setAt((now) => Math.max(0, Math.min(last, Math.min(now, last) + by)));

  const next =
    isAsking && animation && scene && words
      ? createSceneQuestion(animation, scene, animation.scenes[index + 1], words)
      : undefined;
  const question = askedAt === index ? next : undefined;
  const isRead = lesson !== undefined && part === "text";
  /**
   * Advances the page. In quiz mode, it asks the question first. After a lesson's last scene, it opens the lesson's
   * questions.
   */
  const forward = () => {
    if (isRead) setPart("animation");
    else if (next && !question) setAskedAt(index);
    else if (lesson && index === last) setPart("questions");
    else move(1);
  };
  const show = (what: string | number) => {
    setShown(what);
    setPart("text");
    setChanges([]);
    setAt(0);
  };
  const answer = (choice: string) => {
    setVerdict({ at: index + 1, text: choice === question?.answer ? words?.right : words?.wrong });
    move(1);
  };
  const begins = (animation?.scenes ?? []).flatMap(({ begins: label }, number) =>
    label === undefined ? [] : [{ label, number }],
  );
  const hasContents = isListed && begins.length > maxStepsWithoutContents && !lesson;

  useEffect(() => {
    if (hasContents) return;
    const moment = {
      ...(data.scenarios && shown !== undefined && { show: String(shown) }),
      ...(!isRead && { scene: String(index + 1) }),
      ...(server !== undefined && { server }),
      lang: language,
    };
    history.replaceState(null, "", `#${new URLSearchParams(moment)}`);
  }, [index, language, server, hasContents, shown, isRead]);
  // A layout effect installs the handler synchronously, so a key press never sees a stale scene.
  useLayoutEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (event.target instanceof HTMLInputElement || event.target instanceof HTMLSelectElement) return;
      const moves: Record<string, () => void> = {
        ArrowRight: forward,
        ArrowLeft: () => move(-1),
        Home: () => go(0),
        End: () => go(last),
        " ": () => setPlaying(!isPlaying),
        p: () => setAsking(!isAsking),
      };
      const act = moves[event.key];
      if (!act || event.ctrlKey || event.metaKey || event.altKey) return;
      event.preventDefault();
      act();
    };
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  });
  useEffect(() => {
    if (!isPlaying || !scene) return;
    if (index === last) {
      setPlaying(false);
      return;
    }
    const timer = setTimeout(() => move(1), readingMs(scene));
    return () => clearTimeout(timer);
  }, [isPlaying, index, last]);

  if (!animation || !scene || !words) return <p>{error}</p>;
  if (hasContents) {
    const open = (number: number) => {
      go(number);
      setListed(false);
    };
    return <Contents title={animation.title} steps={begins} words={words} onOpen={open} />;
  }
  const header = (
    <Header
      {...{ data, language, words, shown, scene: index }}
      title={lesson && part !== "animation" ? "" : animation.title}
      steps={lesson && part !== "animation" ? [] : begins}
      onShow={show}
      onScene={go}
      onLanguage={setLanguage}
    />
  );
  if (lesson && part !== "animation") {
    const hasNext = typeof shown === "number" && shown < (data.lessons?.[language]?.length ?? 0);
    return (
      <div class="page" lang={language}>
        {header}
        {isRead ? (
          <LessonText lesson={lesson} words={words} onNext={forward} />
        ) : (
          <Questions key={shown} {...{ lesson, words }} onNext={hasNext ? () => show(shown + 1) : undefined} />
        )}
      </div>
    );
  }
  const isNarrow = width < 720;
  const stageWidth = isNarrow ? width - 24 : Math.min(width, 1320) - 24 * 2 - 300 - 24;
  const why = changes.length === 0 ? data.why?.[language] : undefined;
  return (
    <>
      <div class="page" lang={language}>
        {header}
        <p class="caption" aria-live="polite">
          {verdict?.at === index && !question && <b class="verdict">{verdict.text}&nbsp;</b>}
          {question ? question.text : scene.caption}
        </p>
        {question && (
          <p class="choices">
            {question.choices.map((choice) => (
              <button key={choice} type="button" onClick={() => answer(choice)}>
                {choice}
              </button>
            ))}
          </p>
        )}
        <main>
          {/* biome-ignore lint/a11y/noStaticElementInteractions lint/a11y/useKeyWithClickEvents: the buttons of the lens do the same */}
          <div
            class="stage"
            onClick={({ target }) => {
              const column = (target as Element).closest("[data-column]")?.getAttribute("data-column");
              setChosen(
                column === null || column === undefined || Number(column) === chosen ? undefined : Number(column),
              );
            }}
            dangerouslySetInnerHTML={{
              __html: sceneToSvg(
                animation,
                scene,
                { width: stageWidth, height: isNarrow ? 2000 : height - 210, isNarrow },
                chosen,
              ),
            }}
          />
          <aside>
            <ServerDetails animation={animation} scene={scene} chosen={chosen} words={words} onChoose={setChosen} />
            {globalThis.zkElectEngine && (
              <WhatIfPanel
                words={words}
                name={chosen === undefined ? undefined : animation.columns[chosen]}
                names={animation.columns}
                changes={changes}
                error={error}
                onSave={() =>
                  saveText(`${toSafeFileName(animation.title)}.ndjson`, projector.traceOf(description, changes))
                }
                onChange={(next) => {
                  setChanges(next);
                  setAt(Number.MAX_SAFE_INTEGER);
                  setPlaying(false);
                }}
              />
            )}
            <p class="quiet">{animation.rule}</p>
          </aside>
        </main>
        <footer>
          <button type="button" onClick={() => move(-1)} disabled={index === 0}>
            ‹ {words.back}
          </button>
          <button type="button" class="small" title={words.keys} onClick={() => setPlaying(!isPlaying)}>
            {isPlaying ? words.stop : words.play}
          </button>
          <button type="button" class="small" aria-pressed={isAsking} onClick={() => setAsking(!isAsking)}>
            {words.ask}
          </button>
          <progress max={last} value={index} />
          <span class="quiet count">
            {index + 1} / {last + 1}
          </span>
          <button type="button" class="small png" onClick={() => savePng(animation.title, scene.caption)}>
            {words.savePng}
          </button>
          <button type="button" class="next" onClick={forward} disabled={index === last && !lesson}>
            {lesson && index === last ? words.questions : words.next} ›
          </button>
        </footer>
      </div>
      {why !== undefined && (
        <pre class="why" lang={language}>
          {why}
        </pre>
      )}
    </>
  );
}

/** Returns the scenario or lesson to open: the one in the URL, or else the page's default. */
function firstShown({ scenarios, lessons, lesson }: PageData): string | number | undefined {
  const named = readUrlState().get("show") ?? "";
  if (scenarios?.some(({ name }) => name === named)) return named;
  const [all = []] = Object.values(lessons ?? {});
  return all[Number(named) - 1] ? Number(named) : (lesson ?? scenarios?.[0]?.name);
}

/** Converts a server name to its form in the URL: "S4" becomes "4". */
function shortName(name: string): string {
  return name.replace(/^S(?=\d+$)/, "");
}
