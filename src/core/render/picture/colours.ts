/**
 * Blue marks the leader, orange a changed vote, and red a network fault. Light colours are set as SVG attributes,
 * because some viewers ignore CSS. Dark colours are set with CSS.
 */
export const colours = {
  background: { light: "#FFFFFF", dark: "#10151C" },
  text: { light: "#17202B", dark: "#E9EEF4" },
  quiet: { light: "#5A6573", dark: "#9DA9B7" },
  line: { light: "#A7B1BD", dark: "#4E5A68" },
  vote: { light: "#6B7684", dark: "#8794A3" },
  follows: { light: "#DDEAF6", dark: "#1D354D" },
  followsLine: { light: "#7FA6C9", dark: "#4C7BA6" },
  leader: { light: "#0B4F8A", dark: "#8CC8FF" },
  onLeader: { light: "#FFFFFF", dark: "#07131F" },
  changed: { light: "#A84300", dark: "#FFB464" },
  onChanged: { light: "#FFFFFF", dark: "#1C1204" },
  changedFill: { light: "#FFF0DC", dark: "#3A2812" },
  fault: { light: "#B3261E", dark: "#FF8A80" },
  shade: { light: "#EEF2F6", dark: "#1B2430" },
} as const;

export type Colour = keyof typeof colours;

export function paintAttributes(fill: Colour | "none", stroke?: Colour): Readonly<Record<string, string>> {
  const classes = [...(fill === "none" ? [] : [`f-${fill}`]), ...(stroke ? [`s-${stroke}`] : [])];
  return {
    fill: fill === "none" ? "none" : colours[fill].light,
    ...(stroke && { stroke: colours[stroke].light }),
    ...(classes.length > 0 && { class: classes.join(" ") }),
  };
}

export function darkStyle(): string {
  return `@media (prefers-color-scheme:dark){${darkRules()}}`;
}

export function darkRules(): string {
  return Object.entries(colours)
    .map(([name, { dark }]) => `.f-${name}{fill:${dark}}.s-${name}{stroke:${dark}}`)
    .join("");
}
