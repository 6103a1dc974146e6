/**
 * The side panel for the selected server, or else the scene's receiver: its vote comparison and the votes that it
 * knows.
 */
import type { Animation, Scene } from "../render/animation/animation.ts";
import type { PageMessages } from "../render/animation/page-data.ts";

interface Props {
  readonly animation: Animation;
  readonly scene: Scene;
  readonly chosen: number | undefined;
  readonly words: PageMessages;
  readonly onChoose: (column: number | undefined) => void;
}

export function ServerDetails({ animation, scene, chosen, words, onChoose }: Props) {
  const about = chosen ?? scene.message?.to[0];
  const name = about === undefined ? undefined : animation.columns[about];
  const isAbout = chosen === undefined || scene.message === undefined || scene.message.to.includes(chosen);
  const isCompared = scene.compared !== undefined && isAbout;
  const known = about === undefined ? [] : (scene.known?.[about] ?? []);
  return (
    <section class="lens">
      <div class="servers">
        {animation.columns.map((column, at) => (
          <button
            key={column}
            type="button"
            class="small"
            aria-pressed={at === chosen}
            onClick={() => onChoose(at === chosen ? undefined : at)}
          >
            {column}
          </button>
        ))}
      </div>
      {name !== undefined && (
        <h2>
          {name} <span>{scene.cells[about ?? 0]?.text}</span>
        </h2>
      )}
      {isCompared && (
        <>
          <h3>{words.compared}</h3>
          <dl>
            {scene.compared?.map(({ field, text, kind }) => (
              <div key={field} class={kind}>
                <dt>{field}</dt>
                <dd>{text}</dd>
              </div>
            ))}
          </dl>
        </>
      )}
      {known.length > 0 && (
        <>
          <h3>{words.known}</h3>
          <ul>
            {known.map(({ from, text, agrees }) => (
              <li key={from} class={agrees ? "agrees" : ""}>
                {from} {text}
                {agrees && " ✓"}
              </li>
            ))}
          </ul>
        </>
      )}
      {scene.source !== undefined && isAbout && (
        <p class="source">
          {words.source}: <code>{scene.source}</code>
        </p>
      )}
    </section>
  );
}
