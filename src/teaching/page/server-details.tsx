import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Animation, Scene } from "../../core/render/animation.ts";
import type { PageMessages } from "../html-export/messages.en.ts";
import { linesOf } from "./cluster/server-node.tsx";
import { keepVotesWhole } from "./text.ts";

interface Props {
  readonly animation: Animation;
  readonly scene: Scene;
  readonly selected: number | undefined;
  /** A lesson has its own text instead, because the rule uses terms of later lessons. */
  readonly showsRule: boolean;
  readonly messages: PageMessages;
  /** Returns the reason if the new initial zxid is refused. */
  readonly onZxid: ((sid: number, zxid: string) => string | undefined) | undefined;
}

export function ServerDetails({ animation, scene, selected, showsRule, messages, onZxid }: Props) {
  const name = selected === undefined ? undefined : animation.columns[selected];
  const sid = selected === undefined ? undefined : animation.sids[selected];
  const label = selected === undefined ? undefined : scene.labels?.[selected];
  const isInFocus = selected === undefined || scene.focus === undefined || scene.focus.columns.includes(selected);
  const compared = isInFocus ? scene.compared : undefined;
  const known = selected === undefined ? [] : (scene.known?.[selected] ?? []);
  return (
    <div class="details">
      {name !== undefined && (
        <div class="server-heading">
          <h2>
            {name} <span>{scene.cells[selected ?? 0]?.text}</span>
          </h2>
          {label && <span class="quiet">{linesOf(label).join(", ")}</span>}
          {onZxid && sid != null && <ZxidField key={name} messages={messages} onZxid={(zxid) => onZxid(sid, zxid)} />}
        </div>
      )}
      {compared && (
        <>
          <p class="quiet">{messages.compared}</p>
          <dl>
            {compared.map(({ field, text, kind }) => (
              <div key={field} class={kind}>
                <dt>{field}</dt>
                <dd>{text}</dd>
              </div>
            ))}
          </dl>
        </>
      )}
      {known.length > 0 && (
        <p class="known">
          <span class="quiet">{messages.known}</span>
          {known.map(({ from, text, agrees }) => (
            <span key={from} class={agrees ? "agrees" : ""}>
              {from} {text}
              {agrees && " ✓"}
            </span>
          ))}
        </p>
      )}
      {name !== undefined && scene.source !== undefined && isInFocus && (
        <p class="quiet source">
          {messages.source} <code>{scene.source}</code>
        </p>
      )}
      {name === undefined && !compared && (
        <p class="quiet">
          {showsRule && keepVotesWhole(animation.rule)} <span class="arrow-meaning">{messages.arrowMeaning}</span>
        </p>
      )}
    </div>
  );
}

function ZxidField({
  messages,
  onZxid,
}: {
  readonly messages: PageMessages;
  readonly onZxid: (zxid: string) => string | undefined;
}) {
  const [zxid, setZxid] = useState("");
  const [refusal, setRefusal] = useState<string | undefined>(undefined);
  const warning = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => {
    warning.current?.scrollIntoView({ block: "nearest" });
  }, [refusal]);
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        setRefusal(onZxid(zxid.normalize("NFKC").trim()));
      }}
    >
      <label class="quiet">
        {messages.initialZxid}{" "}
        <input type="text" size={5} value={zxid} onInput={({ currentTarget }) => setZxid(currentTarget.value)} />
      </label>
      <button type="submit" class="small" disabled={zxid.trim() === ""}>
        {messages.runAgain}
      </button>
      {refusal && (
        <p role="alert" class="warning" ref={warning}>
          {refusal}
        </p>
      )}
    </form>
  );
}
