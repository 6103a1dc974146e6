/** Followers whose connection a leader closes: where the log does not tell which server that is, by address. */

import type { ThreadAwareEntry } from "../../../logs/messages/define-message.ts";
import type { LogRecord } from "../../../logs/model/record.ts";
import { countOccurrence, evidenceOf, type Occurrence } from "../../model/occurrence.ts";
import { ipOf } from "../../parse/socket-address.ts";

/** More hosts than this are not kept. */
const most = 100;
/** Several are lost at once where no more time is between, in ms. */
const togetherMs = 5000;

interface Lost extends Occurrence {
  /** Whether nothing came from it; else the connection ended. */
  readonly isSilent: boolean;
  /** Of its last connection, with the port. */
  readonly address: string;
}

export class DroppedFollowers {
  readonly #hosts = new Map<string, Lost>();
  /** A line about a follower, and the next may say which one it is. */
  #open: { readonly record: LogRecord; readonly isSilent: boolean } | undefined;

  note(record: LogRecord): void {
    const { entry, cause = "" } = record;
    if (entry.kind !== "failure") return;
    const { handler } = entry as ThreadAwareEntry;
    if (entry.signature === "learner-broken") {
      const isSilent = /Read timed out/.test(cause);
      const isLost = isSilent || /EOFException|Connection reset|Broken pipe/.test(cause);
      this.#open = isLost ? { record, isSilent } : undefined;
      if (handler !== undefined) this.#loses(handler);
    } else if (entry.signature === "goodbye") this.#loses(entry.args["address"] ?? "");
  }

  #loses(address: string): void {
    const host = ipOf(address);
    const open = this.#open;
    this.#open = undefined;
    if (!open || host === "" || (this.#hosts.size >= most && !this.#hosts.has(host))) return;
    const before = this.#hosts.get(host);
    const seen = countOccurrence(before && { ...before }, evidenceOf(open.record));
    this.#hosts.set(host, { ...seen, isSilent: open.isSilent || before?.isSilent === true, address });
  }

  /** The last connection of a host that was lost. */
  addressOf(host: string): string {
    return this.#hosts.get(host)?.address ?? host;
  }

  /** Those from which nothing came, by address. */
  get silent(): string[] {
    return [...this.#hosts].flatMap(([host, { isSilent }]) => (isSilent ? [host] : []));
  }

  /**
   * Those whose connections ended together with others. One alone was stopped, or nobody's: health checks that hang up leave
   * the same lines, and come again and again.
   */
  get together(): ReadonlyMap<string, Occurrence> {
    const all = [...this.#hosts];
    const isNear = (one: Lost, other: Lost) => Math.abs((one.first.ms ?? 0) - (other.first.ms ?? 0)) <= togetherMs;
    const isOften = all.some(([, { count, isSilent }]) => count > 2 && !isSilent);
    return new Map(
      isOften ? [] : all.filter(([host, one]) => all.some(([at, other]) => at !== host && isNear(one, other))),
    );
  }
}
