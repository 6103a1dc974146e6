import { formatSpan } from "./format-numbers.ts";
import { list } from "./grammar.zh-CN.ts";
import { type LinkName, parseNetworkLinks, type SlowLinks } from "./scenario-steps.ts";

function linkText({ from, to, both }: LinkName): string {
  if (both && from !== undefined && to !== undefined) return `S${from} 与 S${to} 之间`;
  if (both) return `S${from ?? to} 收发`;
  if (from === undefined) return `发往 S${to}`;
  return to === undefined ? `S${from} 发出` : `S${from} 到 S${to}`;
}

const maxNamedLinks = 4;

/** A result that ends in a digit gets a space, because Chinese text follows. */
export function linksText(links: readonly LinkName[]): string {
  return links.length > maxNamedLinks ? `${links.length} 条链路上` : list(links.map(linkText)).replace(/\d$/, "$& ");
}

function slowText({ links, latency, loss }: SlowLinks): string {
  const takes = latency && `需要 ${formatSpan(latency, " 至 ")} ms`;
  const gets = loss === undefined ? undefined : `丢失的概率为 ${loss}`;
  return `${linksText(links)}的消息${[takes, gets].filter((text) => text !== undefined).join("，")}`;
}

export function networkText(network: unknown): string {
  const { slow, cut } = parseNetworkLinks(network);
  const texts = [...slow.map(slowText), ...(cut.length > 0 ? [`${linksText(cut)}的消息无法送达`] : [])];
  return texts.map((text) => `${text}。`).join("");
}
