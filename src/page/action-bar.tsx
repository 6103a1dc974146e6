/** The buttons with which the user changes the cluster at the moment shown. Only possible actions are offered. */
import type { Scene } from "../render/animation/animation.ts";
import type { PageMessages } from "../render/animation/page-data.ts";
import { isLinked } from "../render/board/network.ts";
import { actionsFor, type InsertedStep } from "./changes/change.ts";

/** An action that needs more clicks on servers: the other end of a link, or one side of a split. */
export interface Picking {
  readonly kind: "cut" | "split";
  /** The columns that the user has picked so far. */
  readonly columns: readonly number[];
}

/** Returns the sid in a column heading such as "S4". */
export function sidOf(name: string | undefined): number {
  return Number(name?.slice(1));
}

/** Returns the step for an action on some columns at the moment of a scene. */
export function toInsertedStep(
  action: { readonly kind: InsertedStep["kind"]; readonly columns: readonly number[] },
  names: readonly string[],
  { moment }: Scene,
): InsertedStep | undefined {
  const sids = action.columns.map((column) => sidOf(names[column])).sort((a, b) => a - b);
  return moment && { kind: action.kind, sids, at: moment };
}

/** Returns whether a server can be clicked. Only a link that still carries messages can be cut. */
export function canPick(picking: Picking | undefined, column: number, { network }: Scene): boolean {
  const [first] = picking?.kind === "cut" ? picking.columns : [];
  if (first === undefined) return true;
  return first !== column && (isLinked(network, first, column) || isLinked(network, column, first));
}

interface Props {
  readonly columns: readonly string[];
  readonly scene: Scene;
  readonly selected: number | undefined;
  readonly picking: Picking | undefined;
  readonly messages: PageMessages;
  readonly notice: string | undefined;
  readonly onPicking: (picking: Picking | undefined) => void;
  readonly onChange: (step: InsertedStep | undefined) => void;
  readonly onUndo: (() => void) | undefined;
}

export function ActionBar({ columns, scene, selected, picking, messages, notice, onPicking, onChange, onUndo }: Props) {
  const act = (kind: InsertedStep["kind"], ...picked: number[]) =>
    onChange(toInsertedStep({ kind, columns: picked }, columns, scene));
  const button = (action: string, label: string, onClick: () => void, isDisabled = false) => (
    <button key={action} type="button" class="small" data-action={action} disabled={isDisabled} onClick={onClick}>
      {label.replace("{name}", columns[selected ?? 0] ?? "")}
    </button>
  );
  if (picking) {
    const isSide = picking.columns.length > 0 && picking.columns.length < columns.length;
    return (
      <div class="actions picking">
        <p role="status">{picking.kind === "cut" ? messages.pickOtherEnd : messages.pickSide}</p>
        {picking.kind === "split" &&
          button("confirm", messages.confirmSplit, () => act("split", ...picking.columns), !isSide)}
        {button("cancel", messages.cancel, () => onPicking(undefined))}
      </div>
    );
  }
  const picked = selected === undefined ? [] : [selected];
  const cut: Picking = { kind: "cut", columns: picked };
  const presence = scene.presence?.[selected ?? -1];
  return (
    <div class="actions">
      <p role="status" class={notice && "warning"}>
        {notice ?? (presence ? "" : messages.tryIt)}
      </p>
      {presence && actionsFor[presence].map((kind) => button(kind, messages[kind], () => act(kind, ...picked)))}
      {presence &&
        columns.some((_, other) => canPick(cut, other, scene)) &&
        button("cut", messages.cut, () => onPicking(cut))}
      {columns.length > 1 && button("split", messages.split, () => onPicking({ kind: "split", columns: picked }))}
      {scene.network?.canHeal && button("heal", messages.heal, () => act("heal"))}
      {onUndo && button("undo", messages.undo, onUndo)}
    </div>
  );
}
