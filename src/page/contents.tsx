import type { PageMessages } from "../render/animation/page-data.ts";

interface Props {
  readonly title: string;
  /** The label of each step and the zero-based index of its first scene. */
  readonly steps: readonly { readonly label: string; readonly number: number }[];
  readonly words: PageMessages;
  readonly onOpen: (scene: number) => void;
}

/** The table of contents that is shown first if an animation has many steps. */
export function Contents({ title, steps, words, onOpen }: Props) {
  return (
    <div class="page contents">
      <h1>{title}</h1>
      <p class="caption">{words.contents}</p>
      <ol>
        {steps.map(({ label, number }) => (
          <li key={number}>
            <button type="button" class="small" onClick={() => onOpen(number)}>
              {label}
            </button>
          </li>
        ))}
      </ol>
    </div>
  );
}
