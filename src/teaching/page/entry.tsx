/** The entry point in the browser: unpacks the embedded data and simulator, and renders the page. */
import { render } from "preact";
import type { Engine } from "./engine.ts";
import { Page } from "./page.tsx";

/** Large texts are stored as base64-encoded gzip. */
async function readEmbedded(id: string): Promise<string | undefined> {
  const script = document.getElementById(id);
  if (script?.dataset["packed"] === undefined) return script?.textContent ?? undefined;
  const binary = atob(script.textContent ?? "");
  const bytes = new Uint8Array(binary.length);
  for (let index = 0; index < bytes.length; index++) bytes[index] = binary.charCodeAt(index);
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"))).text();
}

/** Loads the simulator as an inline script, because the page's content security policy forbids `eval`. */
function loadEngine(source: string): Engine | undefined {
  document.head.append(Object.assign(document.createElement("script"), { textContent: source }));
  return (globalThis as { zkElectEngine?: Engine }).zkElectEngine;
}

Promise.all([readEmbedded("data"), readEmbedded("engine")]).then(([data, source]) => {
  const root = document.getElementById("page");
  const engine = source === undefined ? undefined : loadEngine(source);
  if (data !== undefined && root) render(<Page data={JSON.parse(data)} engine={engine} />, root);
});
