import { formatSpan } from "./format-numbers.ts";
import { capitalize, list } from "./grammar.en.ts";
import { type LinkName, parseNetworkLinks, type SlowLinks } from "./scenario-steps.ts";

function formatLink({ from, to, both }: LinkName): string {
  if (both && from !== undefined && to !== undefined) return `between S${from} and S${to}`;
  // With only one server given, `both` means all links to and from that server.
  if (both) return `to and from S${from ?? to}`;
  return [from === undefined ? [] : [`from S${from}`], to === undefined ? [] : [`to S${to}`]].flat().join(" ");
}

const maxNamedLinks = 4;

export function formatLinks(links: readonly LinkName[]): string {
  return links.length > maxNamedLinks ? `on ${links.length} links` : list(links.map(formatLink));
}

function slowText({ links, latency, loss }: SlowLinks): string {
  const takes = latency && `take ${formatSpan(latency, " to ")} ms`;
  const gets = loss === undefined ? undefined : `get lost with a probability of ${loss}`;
  return `messages ${formatLinks(links)} ${[takes, gets].filter((text) => text !== undefined).join(", and ")}`;
}

export function formatNetwork(network: unknown): string {
  const { slow, cut } = parseNetworkLinks(network);
  const texts = [...slow.map(slowText), ...(cut.length > 0 ? [`messages ${formatLinks(cut)} never arrive`] : [])];
  return texts.map((text) => `${capitalize(text)}.`).join(" ");
}
