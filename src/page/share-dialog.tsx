import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { PageMessages } from "../render/html/messages.en.ts";
import { saveText, toSafeFileName } from "./download-file.ts";
import type { Run } from "./engine.ts";
import { savePng } from "./save-png.ts";

interface Props {
  readonly messages: PageMessages;
  readonly link: string;
  /** Undefined if the scenario cannot be simulated in the browser. */
  readonly run: Run | undefined;
  /** The name of the built-in scenario, if it is shown without changes. */
  readonly builtin: string | undefined;
  readonly title: string;
  readonly caption: string;
  readonly onClose: () => void;
}

const fileName = "scenario.yaml";

export function ShareDialog({ messages, link, run, builtin, title, caption, onClose }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current?.showModal(), []);
  const yaml = run?.yaml();
  return (
    <dialog ref={dialog} aria-label={messages.share} onClose={onClose}>
      <Copyable name="link" heading={messages.link} text={link} messages={messages} />
      {yaml !== undefined && (
        <>
          <Copyable
            name="command"
            heading={messages.command}
            text={`zk-elect simulate ${builtin ?? fileName}`}
            messages={messages}
          />
          <Copyable name="yaml" heading={fileName} text={yaml} messages={messages} />
        </>
      )}
      <p class="choices">
        {run && (
          <>
            <button type="button" class="small" onClick={() => saveText(fileName, run.yaml())}>
              {messages.saveScenario}
            </button>
            <button
              type="button"
              class="small"
              data-action="save-trace"
              title={messages.traceIsFor}
              onClick={() => saveText(`${toSafeFileName(title)}.ndjson`, run.trace())}
            >
              {messages.saveTrace}
            </button>
          </>
        )}
        <button type="button" class="small" data-action="save-png" onClick={() => savePng(title, caption)}>
          {messages.savePng}
        </button>
        <button type="button" class="small next" data-action="close" onClick={() => dialog.current?.close()}>
          {messages.close}
        </button>
      </p>
    </dialog>
  );
}

interface CopyableProps {
  readonly name: string;
  readonly heading: string;
  readonly text: string;
  readonly messages: PageMessages;
}

function Copyable({ name, heading, text, messages }: CopyableProps) {
  const [isCopied, setCopied] = useState(false);
  const block = useRef<HTMLPreElement>(null);
  // Select the text, so that the user can copy it by hand if the clipboard is unavailable, as on plain HTTP.
  const select = () => block.current && getSelection()?.selectAllChildren(block.current);
  const copy = () =>
    navigator.clipboard ? navigator.clipboard.writeText(text).then(() => setCopied(true), select) : select();
  return (
    <section>
      <h2>{heading}</h2>
      <button type="button" class="small" onClick={copy}>
        {isCopied ? messages.copied : messages.copy}
      </button>
      <pre class={name} ref={block}>
        {text}
      </pre>
    </section>
  );
}
