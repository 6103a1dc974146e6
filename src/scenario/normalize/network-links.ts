import type { Path } from "../../errors/field-path.ts";
import { summarizeSids } from "../../errors/quote-value.ts";
import type { LinkEnds } from "../model/cluster.ts";
import type { ValidationIssue } from "../model/description.ts";

export type NamedLink = LinkEnds | { readonly between: readonly [number, number] };

export function expandLinkDirections(link: NamedLink): LinkEnds[] {
  if ("between" in link) {
    const [a, b] = link.between;
    return [
      { from: a, to: b },
      { from: b, to: a },
    ];
  }
  const { from, to } = link;
  return [{ ...(from !== undefined && { from }), ...(to !== undefined && { to }) }];
}

export function checkLinks(
  links: readonly NamedLink[],
  path: Path,
  sids: readonly number[],
  report: (finding: ValidationIssue) => void,
): void {
  for (const [index, link] of links.entries()) {
    const at = [...path, index];
    const ends: [number | undefined, Path][] =
      "between" in link
        ? link.between.map((sid, end) => [sid, [...at, "between", end]])
        : [
            [link.from, [...at, "from"]],
            [link.to, [...at, "to"]],
          ];
    const named = ends.flatMap(([sid, where]) => (sid === undefined ? [] : [{ sid, where }]));
    const [one, other] = named;
    if (!one) report({ path: at, fault: ["linkNowhere"] });
    else if (one.sid === other?.sid) report({ path: at, fault: ["linkToItself"] });
    for (const { sid, where } of named) {
      if (!sids.includes(sid)) report({ path: where, fault: ["noServer", sid, summarizeSids(sids)] });
    }
  }
}
