/** The controls with which the user changes the cluster. Each change runs the election again. */
import type { PageMessages } from "../render/animation/page-data.ts";
import type { Change } from "./changes.ts";

interface Props {
  readonly words: PageMessages;
  /** The name of the selected server, such as "S4". */
  readonly name: string | undefined;
  /** The names of all servers. */
  readonly names: readonly string[];
  readonly changes: readonly Change[];
  readonly error: string | undefined;
  readonly onChange: (changes: readonly Change[]) => void;
  readonly onSave: () => void;
}

const actions = ["fail", "restart", "pause", "resume"] as const;

export function WhatIfPanel({ words, name, names, changes, error, onChange, onSave }: Props) {
  const sid = sidOf(name);
  const add = (change: Change) => onChange([...changes, change]);
  const isCut = changes.findLast(({ kind }) => kind === "cut" || kind === "heal")?.kind === "cut";
  return (
    <section class="trial">
      <h3>{words.tryIt}</h3>
      {name !== undefined && Number.isSafeInteger(sid) && (
        <div class="actions">
          {actions.map((kind) => (
            <button key={kind} type="button" class="small" onClick={() => add({ kind, sid })}>
              {words[kind].replace("{name}", name)}
            </button>
          ))}
          <label>
            zxid{" "}
            <input
              size={8}
              onChange={({ currentTarget }) => add({ kind: "zxid", sid, zxid: currentTarget.value.trim() })}
            />
          </label>
          <label>
            {words.cut}{" "}
            <select
              value=""
              onChange={({ currentTarget }) => add({ kind: "cut", sid, to: sidOf(currentTarget.value) })}
            >
              <option value="" />
              {names
                .filter((other) => other !== name)
                .map((other) => (
                  <option key={other}>{other}</option>
                ))}
            </select>
          </label>
        </div>
      )}
      {isCut && (
        <button type="button" class="small" onClick={() => add({ kind: "heal" })}>
          {words.heal}
        </button>
      )}
      {changes.length > 0 && (
        <button type="button" class="small" onClick={() => onChange(changes.slice(0, -1))}>
          {words.undo}
        </button>
      )}
      {error === undefined ? (
        <button type="button" class="small" title={words.traceIsFor} onClick={onSave}>
          {words.saveTrace}
        </button>
      ) : (
        <p role="alert">{error}</p>
      )}
    </section>
  );
}

function sidOf(name: string | undefined): number {
  return Number(name?.slice(1));
}
