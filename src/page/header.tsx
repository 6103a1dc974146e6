/** The page header: the title, and the selectors for the scenario, the step and the language. */
import type { PageData, PageMessages } from "../render/animation/page-data.ts";

interface Props {
  readonly data: PageData;
  readonly language: string;
  readonly words: PageMessages;
  readonly title: string;
  /** The name of the current scenario, or the number of the current lesson, starting at 1. */
  readonly shown: string | number | undefined;
  /** The label of each step and the zero-based index of its first scene. */
  readonly steps: readonly { readonly label: string; readonly number: number }[];
  readonly scene: number;
  readonly onShow: (what: string | number) => void;
  readonly onScene: (scene: number) => void;
  readonly onLanguage: (language: string) => void;
}

export function Header({ data, language, words, title, shown, steps, scene, ...on }: Props) {
  const lessons = data.lessons?.[language] ?? [];
  const step = steps.findLast(({ number }) => number <= scene)?.number;
  return (
    <header>
      {data.scenarios && (
        <select
          aria-label={words.scenario}
          value={String(shown)}
          onChange={({ currentTarget: { value } }) => on.onShow(/^\d+$/.test(value) ? Number(value) : value)}
        >
          <optgroup label={words.examples}>
            {data.scenarios.map(({ name, title }) => (
              <option key={name} value={name}>
                {titleIn(title, language) ?? name}
              </option>
            ))}
          </optgroup>
          {lessons.length > 0 && (
            <optgroup label={words.lessons}>
              {lessons.map(({ heading }, at) => (
                <option key={heading} value={String(at + 1)}>
                  {heading}
                </option>
              ))}
            </optgroup>
          )}
        </select>
      )}
      <h1>{title}</h1>
      <nav>
        {steps.length > 3 && (
          <select aria-label={words.steps} onChange={({ currentTarget }) => on.onScene(Number(currentTarget.value))}>
            {steps.map(({ label, number }) => (
              <option key={number} value={number} selected={number === step}>
                {label}
              </option>
            ))}
          </select>
        )}
        {Object.entries(data.words).map(([code, { name }]) => (
          <button
            key={code}
            type="button"
            class="small"
            lang={code}
            aria-pressed={code === language}
            onClick={() => on.onLanguage(code)}
          >
            {name}
          </button>
        ))}
      </nav>
    </header>
  );
}

function titleIn(title: unknown, language: string): string | undefined {
  if (typeof title === "string") return title;
  const texts = (title ?? {}) as Readonly<Record<string, string>>;
  return texts[language] ?? texts["en"];
}
