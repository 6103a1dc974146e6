/** The scene of the row "at first", such as "S3 leads. S2 lacks the leader's last write (zxid 8)." */
import { sidsOf, sortUnique } from "../../lists.ts";
import { trackLastWrites } from "../../timeline/history.ts";
import { hasAssumedZxid } from "../../trace/cluster/assumed-zxids.ts";
import type { ZooKeeperView } from "../../trace/trace-view.ts";
import { counterOf } from "../../zxid.ts";
import { describeNewStates } from "./logged-states.ts";
import type { CaptionStatement } from "./messages.en.ts";
import { buildLabelScene, type PlannedScene, type SceneContext } from "./scene.ts";

export function buildInitialScene(context: SceneContext): PlannedScene {
  const { row, view, columnSids } = context;
  const scene = buildLabelScene(context);
  // Real logs do not show the initial zxids.
  if (view.trace.header.source === "log") return { ...scene, statement: describeNewStates(row, undefined, view) };
  // A step that the user adds here comes before all others.
  const moment = { steps: 0 };
  const [leader, secondLeader] = columnSids.filter((sid) => row.cellStates.get(sid)?.kind === "leads");
  if (leader === undefined || secondLeader !== undefined) return { ...scene, moment };
  return { ...scene, moment, label: undefined, statement: compareWithLeader(leader, view) };
}

/** Compares only the zxids that the scenario gives. A zxid whose counter is 0 is not a write. */
function compareWithLeader(leader: number, view: ZooKeeperView): CaptionStatement {
  const lastWrites = trackLastWrites(view).at(0);
  const zxidOf = (sid: number) => lastWrites.get(sid)?.zxid ?? 0n;
  const zxid = zxidOf(leader);
  const unknown = sidsOf(view.trace.header.cluster.servers.filter(hasAssumedZxid));
  const compared = unknown.includes(leader)
    ? []
    : sortUnique(lastWrites.keys()).filter((sid) => !unknown.includes(sid));
  const behind = compared.filter((sid) => zxidOf(sid) < zxid && counterOf(zxid) > 0);
  const ahead = compared.filter((sid) => zxidOf(sid) > zxid && counterOf(zxidOf(sid)) > 0);
  const isSame = unknown.length === 0 && compared.every((sid) => zxidOf(sid) === zxid);
  const headerLine = 1;
  return { kind: "initial", leader, zxid, behind, ahead, isSame, events: [headerLine] };
}
