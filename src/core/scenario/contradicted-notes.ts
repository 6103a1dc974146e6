import { isMapping } from "../formats/object-type-guards.ts";
import { type Data, type Description, fieldsOf, type ServerNote, sidsIn } from "./model/description.ts";
import { addUnreadText } from "./model/import-notice.ts";
import { listStillDown, markDown, meaningOfStart } from "./model/initial-states.ts";
import type { ReportedStatus } from "./model/server-states.ts";
import { type Explicit, reconcileNote } from "./parse-values/own-steps.ts";

/** A file's notes are read before it is known which steps run. Takes back what they added, where steps or flags say otherwise. */
export function undoContradictedNotes(base: Description, explicit: Explicit): Description {
  const data = fieldsOf(base);
  const notedDown = (base.notes ?? []).flatMap(({ sid, status }) => (status.isDown ? [sid] : []));
  const bringsBack =
    meaningOfStart(explicit.steps, listStillDown(base.states), explicit.down ?? data.down) === "bringsBack";
  return undoNotes(base, ({ sid, status, given }) => {
    const namesLeader = status.role === "leader" && given.role !== "leader";
    if (namesLeader) return reconcileNote(sid, status, { ...explicit, bringsBack }, []);
    return reconcileNote(sid, status, { ...explicit, bringsBack, leader: explicit.leader ?? data.leader }, notedDown);
  });
}

/** @param keep returns what still counts of a note, or undefined if the note is only to be quoted */
export function undoNotes(base: Description, keep: (note: ServerNote) => ReportedStatus | undefined): Description {
  if (!base.notes?.length || !isMapping(base.data)) return base;
  const data = { ...base.data };
  let { states } = base;
  const notes: ServerNote[] = [];
  const unread: ServerNote[] = [];
  for (const note of base.notes) {
    const { sid, status, given } = note;
    const kept = keep(note);
    if (kept) notes.push({ ...note, status: kept });
    else unread.push(note);
    const undoneRole = kept || status.role === given.role ? undefined : status.role;
    if (undoneRole === "observer") undoObserver(data, sid);
    if (undoneRole === "leader") {
      delete data.leader;
      states &&= markDown(states.down, sidsIn(data));
    }
    if (states && status.isDown && !given.isDown && !kept?.isDown) {
      const down = states.down.filter((one) => one !== sid);
      states = { ...states, ...markDown(down, sidsIn(data)) };
    }
  }
  return { ...base, data, states, notes, notices: addUnreadText(base.notices, unread) };
}

function undoObserver(data: Data, sid: unknown): void {
  if (!Array.isArray(data.servers)) return;
  data.servers = data.servers.map((server) => (server?.sid === sid ? { ...server, role: "participant" } : server));
}
