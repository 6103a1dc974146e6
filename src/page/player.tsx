/** The entry point of the page: reads the embedded data and renders the root component. */
import { render } from "preact";
import type { PageData } from "../render/animation/page-data.ts";
import { Page } from "./page.tsx";

/** Parses the embedded page data. Large data is stored as base64-encoded gzip. */
async function dataOf(script: HTMLElement): Promise<PageData> {
  const text = script.textContent ?? "";
  if (script.dataset["packed"] === undefined) return JSON.parse(text);
  const bytes = Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
  return new Response(stream).json();
}

const [script, root] = ["data", "page"].map((id) => document.getElementById(id));
if (script && root) dataOf(script).then((data) => render(<Page data={data} />, root));
