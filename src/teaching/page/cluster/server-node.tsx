import type { Scene, ServerLabel } from "../../../core/render/animation.ts";
import type { ElectionTableCell } from "../../../core/render/election-table/table.ts";
import { shapeOf } from "../../../core/render/picture/cells.ts";
import { type Colour, paintAttributes } from "../../../core/render/picture/colours.ts";
import { drawCentredText, fitText } from "../../../core/render/picture/svg.ts";
import { chooseCellText, hasFollowerArrow } from "../election-table.tsx";
import { type ClusterLayout, labelLineHeight, minLabelRadius, serverLabelBox } from "./layout.ts";

interface Props {
  readonly name: string;
  readonly cell: ElectionTableCell;
  readonly column: number;
  readonly layout: ClusterLayout;
  readonly label: ServerLabel | undefined;
  /** Set if a quorum agrees with this server's vote, but a better vote could still arrive. */
  readonly wait: Scene["wait"];
  readonly isMarked: boolean;
  /** Undefined if the server cannot be clicked now. */
  readonly onPick: (() => void) | undefined;
}

/** In px, for each text in a server's circle. */
const minRadius = { name: 12, state: 20 };

export function ServerNode({ name, cell, column, layout, label, wait, isMarked, onPick }: Props) {
  const { radius, centres } = layout;
  const { fill, stroke, text: colour, width, dashes } = circleStyleOf(cell);
  const hasState = radius >= minRadius.state;
  const nameFit = fitText(onOneLine(name), {
    width: radius * 1.5,
    height: radius * 0.7,
    maxFontSize: radius * (hasState ? 0.42 : 0.7),
    isBold: true,
  });
  const room = radius * 1.72;
  const isBold = cell.changed === true || fill === "leader";
  const state = chooseCellText(cell, room);
  const stateFit = fitText(state, {
    width: room,
    height: radius * 0.62,
    maxFontSize: radius * 0.42,
    isBold,
  });
  const texts = [
    radius >= minRadius.name
      ? drawCentredText(nameFit, { x: 0, y: hasState ? -radius * 0.4 : 0, weight: 800, colour })
      : "",
    hasState ? drawCentredText(stateFit, { x: 0, y: radius * 0.2, weight: isBold ? 700 : 500, colour }) : "",
  ];
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no button element
    <g
      class="server"
      role="button"
      tabindex={0}
      aria-label={hasState ? undefined : `${name} ${cell.text}`}
      data-name={name}
      aria-pressed={isMarked}
      aria-disabled={!onPick}
      data-column={column}
      data-shape={shapeOf(cell)}
      data-text={cell.text}
      data-arrow={hasState && hasFollowerArrow(state)}
      data-line={cell.line}
      style={{ transform: `translate(${centres[column]?.x}px, ${centres[column]?.y}px)` }}
      onClick={onPick}
      onKeyDown={(event) => {
        if (event.key !== "Enter" && event.key !== " ") return;
        event.preventDefault();
        onPick?.();
      }}
    >
      <circle r={radius + 7} {...paintAttributes("none", "text")} stroke-width={3} opacity={isMarked ? 1 : 0} />
      <circle r={radius} {...paintAttributes(fill, stroke)} stroke-width={width} stroke-dasharray={dashes} />
      {wait && (
        <g class="timer" style={{ "--passed": wait.passed }}>
          <circle
            r={radius + 6}
            pathLength={1}
            stroke-dasharray="1 2"
            stroke-dashoffset={wait.passed}
            transform="rotate(-90)"
            {...paintAttributes("none", "leader")}
            stroke-width={6}
          />
        </g>
      )}
      <g dangerouslySetInnerHTML={{ __html: texts.join(" ") }} />
      {label && radius >= minLabelRadius && <Label lines={linesOf(label)} layout={layout} />}
    </g>
  );
}

export function linesOf({ epoch, zxid }: ServerLabel): string[] {
  return epoch === undefined ? [`zxid ${zxid}`] : [`epoch ${epoch}`, `zxid ${zxid}`];
}

function Label({ lines, layout }: { readonly lines: readonly string[]; readonly layout: ClusterLayout }) {
  const { y, height, width: maxWidth } = serverLabelBox({ x: 0, y: 0 }, { ...layout, labelLines: lines.length });
  const room = { width: maxWidth - 4, height: labelLineHeight, maxFontSize: 12, isBold: false };
  const fits = lines.map((line) => fitText(onOneLine(line), room));
  const width = Math.max(...fits.map((fit) => fit.width)) + 8;
  const first = y - ((lines.length - 1) * labelLineHeight) / 2;
  const texts = fits.map((fit, at) =>
    drawCentredText(fit, { x: 0, y: first + at * labelLineHeight, weight: 500, colour: "quiet" }),
  );
  return (
    <>
      <rect
        x={-width / 2}
        y={y - height / 2}
        width={width}
        height={height}
        rx={8.5}
        {...paintAttributes("background", "line")}
      />
      <g class="label" dangerouslySetInnerHTML={{ __html: texts.join(" ") }} />
    </>
  );
}

/** With no-break spaces, `fitText` keeps the text on one line. */
function onOneLine(text: string): string {
  return text.replaceAll(" ", "\u00a0");
}

interface CircleStyle {
  readonly fill: Colour;
  readonly stroke: Colour;
  readonly text: Colour;
  readonly width: number;
  readonly dashes?: string;
}

function circleStyleOf(cell: ElectionTableCell): CircleStyle {
  switch (shapeOf(cell)) {
    case "leads":
      return { fill: "leader", stroke: "leader", text: "onLeader", width: 5 };
    case "elected":
      return { fill: "background", stroke: "leader", text: "leader", width: 4, dashes: "9 5" };
    case "follows":
      return { fill: "follows", stroke: "followsLine", text: "text", width: 2 };
    case "down":
      return { fill: "shade", stroke: "vote", text: "quiet", width: 1.5, dashes: "6 5" };
    case "off":
      return { fill: "background", stroke: "line", text: "quiet", width: 1.5, dashes: "2 5" };
    case "vote":
      return cell.changed
        ? { fill: "changedFill", stroke: "changed", text: "text", width: 4 }
        : { fill: "background", stroke: "vote", text: "text", width: 2 };
  }
}
