import type { ComponentChildren } from "preact";
import type { Scene } from "../../core/render/animation.ts";
import type { PageMessages } from "../html-export/messages.en.ts";
import type { PageData } from "../html-export/page-data.ts";

interface Props {
  readonly data: PageData;
  readonly language: string;
  readonly messages: PageMessages;
  /** Appears above `title`. */
  readonly pageTitle: string | undefined;
  readonly title: string;
  /** The scenario that the menu of examples shows. The course has no such menu. */
  readonly example: string | undefined;
  /** Leads to the list of lessons, or from there to the examples. */
  readonly link: ComponentChildren;
  readonly children: ComponentChildren;
  readonly steps: readonly StepEntry[];
  readonly scene: number;
  readonly onShow: (show: string) => void;
  readonly onScene: (scene: number) => void;
  readonly onLanguage: (language: string) => void;
  readonly onShare: (() => void) | undefined;
}

const minStepsInList = 4;

export function Header({
  data,
  language,
  messages,
  pageTitle,
  title,
  example,
  link,
  children,
  steps,
  scene,
  ...on
}: Props) {
  return (
    <header>
      {example === undefined && link}
      <hgroup>
        {pageTitle && <p>{pageTitle}</p>}
        <h1 tabIndex={-1}>{title}</h1>
      </hgroup>
      <nav>
        {example !== undefined && link}
        {example !== undefined && (
          <select
            class="examples"
            aria-label={messages.scenario}
            value={example}
            onChange={({ currentTarget }) => on.onShow(currentTarget.value)}
          >
            {Object.entries(data.topics?.[language] ?? {}).map(([topic, heading]) => (
              <optgroup key={topic} label={heading}>
                {data.scenarios
                  ?.filter((scenario) => scenario.topic === topic)
                  .map(({ name, title }) => (
                    <option key={name} value={name}>
                      {titleIn(title, language) ?? name}
                    </option>
                  ))}
              </optgroup>
            ))}
          </select>
        )}
        {steps.length >= minStepsInList && (
          <select
            class="steps"
            aria-label={messages.steps}
            value={steps.findLast((step) => step.scene <= scene)?.scene}
            onChange={({ currentTarget }) => on.onScene(Number(currentTarget.value))}
          >
            {steps.map((step) => (
              <option key={step.scene} value={step.scene}>
                {step.label}
              </option>
            ))}
          </select>
        )}
        <select
          class="languages"
          aria-label={messages.language}
          value={language}
          onChange={({ currentTarget }) => on.onLanguage(currentTarget.value)}
        >
          {Object.entries(data.messages).map(([code, { name }]) => (
            <option key={code} value={code} lang={code}>
              {name}
            </option>
          ))}
        </select>
        {on.onShare && (
          <button type="button" class="small" data-action="share" onClick={on.onShare}>
            {messages.share}
          </button>
        )}
      </nav>
      {children}
    </header>
  );
}

function titleIn(title: unknown, language: string): string | undefined {
  if (typeof title === "string") return title;
  const titles = (title ?? {}) as Readonly<Record<string, string>>;
  return titles[language] ?? titles["en"];
}

interface StepEntry {
  readonly label: string;
  readonly scene: number;
}

export function listSteps(scenes: readonly Scene[]): StepEntry[] {
  return scenes.flatMap(({ begins: label }, scene) => (label === undefined ? [] : [{ label, scene }]));
}

interface ContentsProps {
  readonly steps: readonly StepEntry[];
  readonly messages: PageMessages;
  readonly onOpen: (scene: number) => void;
}

export function Contents({ steps, messages, onOpen }: ContentsProps) {
  return (
    <main class="contents">
      <p class="caption">{messages.contents}</p>
      <ol>
        {steps.map(({ label, scene }) => (
          <li key={scene}>
            <button type="button" class="small" onClick={() => onOpen(scene)}>
              {label}
            </button>
          </li>
        ))}
      </ol>
    </main>
  );
}
