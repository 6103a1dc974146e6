import type { PageMessages } from "../render/film/page-data.ts";

interface Props {
  readonly title: string;
  /** Where each begins: the scene's number, from 0. */
  readonly steps: readonly { readonly label: string; readonly number: number }[];
  readonly words: PageMessages;
  readonly onOpen: (scene: number) => void;
}

/** A long story opens at the list of what happened. */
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
