import type { Scene } from "../render/animation.ts";
import type { PageMessages } from "../render/html/messages.en.ts";

export interface StepEntry {
  readonly label: string;
  readonly scene: number;
}

export function listSteps(scenes: readonly Scene[]): StepEntry[] {
  return scenes.flatMap(({ begins: label }, scene) => (label === undefined ? [] : [{ label, scene }]));
}

interface Props {
  readonly steps: readonly StepEntry[];
  readonly messages: PageMessages;
  readonly onOpen: (scene: number) => void;
}

export function Contents({ steps, messages, onOpen }: Props) {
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
