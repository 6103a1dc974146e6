import { Fragment } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import type { PageMessages } from "../../html-export/messages.en.ts";
import { ActionButton } from "../action-bar.tsx";
import {
  type Entry,
  leads,
  maxServers,
  type OwnQuestion,
  type Role,
  roles,
  valueFields,
  withEntry,
} from "./question.ts";
import type { Reading, Remark } from "./read-question.ts";

interface Props {
  readonly question: OwnQuestion;
  readonly reading: Reading;
  readonly remarks: readonly Remark[];
  /** The user came by a link to this question's run. */
  readonly isFromLink: boolean;
  readonly messages: PageMessages;
  readonly onChange: (question: OwnQuestion) => void;
  readonly onWatch: () => void;
  readonly onFillIn: () => void;
  readonly onStartAgain: () => void;
}

/** On a phone, a longer zxid does not fit beside the list of roles. */
const maxShortZxid = 4;

export function QuestionForm({ question, reading, remarks, isFromLink, messages, ...on }: Props) {
  const words = messages.form;
  const [attempts, setAttempts] = useState(Number(isFromLink));
  const isRefused = reading.description === undefined;
  // A question that is half typed is usually refused, so the reasons wait until the user submits it.
  const shown = isRefused && attempts === 0 ? [] : remarks;
  useLayoutEffect(() => document.querySelector<HTMLElement>("[aria-invalid=true]")?.focus(), [attempts]);
  const submit = (open: () => void) => (isRefused ? setAttempts(attempts + 1) : open());
  const entries = question.entries.slice(0, question.count);
  const hasLeader = entries.some(leads);
  const roleLabels = { ...words.roles, ...(hasLeader ? { off: words.failsFirst } : { fails: words.failsLater }) };
  const startAgain = () => {
    setAttempts(0);
    on.onStartAgain();
  };
  const remarksOn = (sid: number | undefined) => (
    <div id={`remarks-${sid}`} class={isRefused ? "remarks warning" : "remarks"} aria-live="polite">
      {shown.map((remark) => remark.sid === sid && <p key={remark.text}>{remark.text}</p>)}
    </div>
  );
  const renderEntry = (entry: Entry, at: number) => {
    const sid = at + 1;
    const change = (changed: Partial<Entry>) => on.onChange(withEntry(question, sid, { ...entry, ...changed }));
    const attributesOf = (field: keyof Entry) => ({
      name: `${field}-${sid}`,
      value: entry[field],
      "aria-label": `S${sid} ${words.columns[field]}`,
      "aria-describedby": `remarks-${sid}`,
      "aria-invalid": isRefused && shown.some((remark) => remark.sid === sid && remark.field === field),
    });
    return (
      <Fragment key={sid}>
        <b>S{sid}</b>
        {valueFields.map((field) => (
          <input
            key={field}
            type="text"
            autocapitalize="off"
            spellcheck={false}
            {...attributesOf(field)}
            onInput={({ currentTarget }) => change({ [field]: currentTarget.value })}
          />
        ))}
        <select
          {...attributesOf("role")}
          onChange={({ currentTarget }) => change({ role: currentTarget.value as Role })}
        >
          {roles.map((role) => (
            <option key={role} value={role}>
              {roleLabels[role]}
            </option>
          ))}
        </select>
        {remarksOn(sid)}
      </Fragment>
    );
  };

  return (
    <>
      <main class="work own-question">
        <form
          id="question"
          class="panel"
          autocomplete="off"
          onSubmit={(event) => {
            event.preventDefault();
            submit(on.onWatch);
          }}
        >
          <h2 tabIndex={-1}>{words.heading}</h2>
          <label>
            {words.count}{" "}
            <select
              name="count"
              value={question.count}
              onChange={({ currentTarget }) => on.onChange({ ...question, count: Number(currentTarget.value) })}
            >
              {Array.from({ length: maxServers }, (_, at) => (
                <option key={at}>{at + 1}</option>
              ))}
            </select>
          </label>
          <div class="entries" data-long-zxids={entries.some(({ zxid }) => zxid.length > maxShortZxid)}>
            <span />
            {Object.values(words.columns).map((heading) => (
              <span key={heading} class="quiet" aria-hidden="true">
                {heading}
              </span>
            ))}
            {entries.map(renderEntry)}
          </div>
          {!hasLeader && (
            <fieldset>
              <legend>{words.start}</legend>
              {[false, true].map((isInTurn) => (
                <label key={isInTurn}>
                  <input
                    type="radio"
                    name="start"
                    checked={isInTurn === question.isInTurn}
                    onChange={() => on.onChange({ ...question, isInTurn })}
                  />{" "}
                  {isInTurn ? words.inTurn : words.together}
                </label>
              ))}
            </fieldset>
          )}
          {remarksOn(undefined)}
          <ActionButton action="start-again" label={messages.startAgain} onClick={startAgain} />
        </form>
        <aside>
          {words.help.map((paragraph) => (
            <p key={paragraph}>{paragraph}</p>
          ))}
          <p class="quiet">
            {words.command} <Command text={reading.command} />
          </p>
        </aside>
      </main>
      <footer>
        <button type="button" data-action="fill-in" onClick={() => submit(on.onFillIn)}>
          {messages.sheet.title}
        </button>
        <button type="submit" form="question" class="next">
          {words.watch} ›
        </button>
      </footer>
    </>
  );
}

/** A line breaks only before a flag. */
export function Command({ text }: { readonly text: string }) {
  return <code class="command">{text.split(/ (?=--)/).map((part) => [<span key={part}>{part}</span>, " "])}</code>;
}
