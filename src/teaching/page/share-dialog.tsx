import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { colours, darkRules } from "../../core/render/picture/colours.ts";
import type { PageMessages } from "../html-export/messages.en.ts";
import { type Address, formatAddress } from "./address.ts";
import type { Run } from "./engine.ts";
import { wrapText } from "./text.ts";

export type Links = Partial<Record<keyof PageMessages["links"], Address>>;

interface Props {
  readonly messages: PageMessages;
  readonly links: Links;
  /** Undefined if the scenario cannot be simulated in the browser, or would give a task's result away. */
  readonly run: Run | undefined;
  /** Undefined if the command needs the scenario's file. */
  readonly command: string | undefined;
  readonly hasPicture: boolean;
  readonly title: string;
  readonly caption: string;
  readonly onClose: () => void;
}

const fileName = "scenario.yaml";

export function ShareDialog({ messages, links, run, command, hasPicture, title, caption, onClose }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current?.showModal(), []);
  const yaml = run?.yaml();
  return (
    <dialog ref={dialog} aria-label={messages.share} onClose={onClose}>
      {Object.entries(links).map(([kind, address]) => (
        <Copyable
          key={kind}
          name={`link ${kind}-link`}
          heading={messages.links[kind as keyof Links]}
          text={location.href.replace(/#.*|$/s, () => formatAddress(address))}
          messages={messages}
        />
      ))}
      {location.protocol === "file:" && <p class="quiet file-note">{messages.linkIsLocal}</p>}
      {yaml !== undefined && (
        <>
          <Copyable
            name="command"
            heading={messages.command}
            text={command ?? `zk-elect simulate ${fileName}`}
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
        {hasPicture && (
          <button type="button" class="small" data-action="save-png" onClick={() => savePng(title, caption)}>
            {messages.savePng}
          </button>
        )}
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

const margin = 16;
const lineHeight = 26;
const captionFont = "700 20px system-ui, sans-serif";

/** Saves the caption, the cluster, the strips and the election table, at double resolution. */
async function savePng(title: string, caption: string): Promise<void> {
  const theme = matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
  const [cluster, strips, headings, rows] = await Promise.all(
    [".cluster > svg", ".strips > svg", ".election-table-headings", ".election-table-rows"].map((selector) => {
      const picture = document.querySelector<SVGSVGElement>(selector);
      return picture ? toImage(picture, theme === "dark") : undefined;
    }),
  );
  const canvas = document.createElement("canvas");
  const context = canvas.getContext("2d");
  if (!cluster || !headings || !rows || !context) return;
  const tableLeft = Math.max(cluster.width, strips?.width ?? 0) + 2 * margin;
  const width = tableLeft + rows.width + margin;
  context.font = captionFont;
  // While "Quiz me" waits for an answer, the picture belongs to its question.
  const text = document.querySelector(".narration:has(.answer:enabled) .caption")?.textContent ?? caption;
  const lines = wrapText(text, (line) => context.measureText(line).width <= width - 2 * margin);
  const captionHeight = lines.length * lineHeight + 2 * margin;
  const height =
    captionHeight + Math.max(cluster.height + (strips?.height ?? 0), headings.height + rows.height) + margin;
  Object.assign(canvas, { width: width * 2, height: height * 2 });
  context.scale(2, 2);
  context.fillStyle = colours.background[theme];
  context.fillRect(0, 0, width, height);
  context.fillStyle = colours.text[theme];
  // Resizing the canvas has reset the font.
  context.font = captionFont;
  for (const [at, line] of lines.entries()) context.fillText(line, margin, 36 + at * lineHeight);
  context.drawImage(cluster, margin, captionHeight);
  if (strips) context.drawImage(strips, margin, captionHeight + cluster.height);
  context.drawImage(headings, tableLeft, captionHeight);
  context.drawImage(rows, tableLeft, captionHeight + headings.height);
  saveAs(`${toSafeFileName(title)}.png`, canvas.toDataURL("image/png"));
}

/** An image cannot use the page's CSS, so the styles are embedded. */
async function toImage(picture: SVGSVGElement, isDark: boolean): Promise<HTMLImageElement> {
  const copy = picture.cloneNode(true) as SVGSVGElement;
  const { width, height } = picture.viewBox.baseVal;
  copy.removeAttribute("style");
  copy.setAttribute("width", String(width));
  copy.setAttribute("height", String(height));
  const style = document.createElementNS("http://www.w3.org/2000/svg", "style");
  style.textContent = `text{font-family:system-ui,sans-serif}${isDark ? darkRules() : ""}`;
  copy.prepend(style);
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(new XMLSerializer().serializeToString(copy))}`;
  await image.decode();
  return image;
}

function saveAs(name: string, address: string): void {
  const link = document.createElement("a");
  link.download = name;
  link.href = address;
  link.click();
}

function saveText(name: string, text: string): void {
  const address = URL.createObjectURL(new Blob([text]));
  saveAs(name, address);
  URL.revokeObjectURL(address);
}

function toSafeFileName(title: string): string {
  return title.replace(/[^\p{L}\p{N}]+/gu, "-");
}
