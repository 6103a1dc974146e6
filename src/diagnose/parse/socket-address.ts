/** The usual ports of ZooKeeper, as commands have them that were not told to show numbers (/etc/services). */
const names: Readonly<Record<string, number>> = { eforward: 2181, spcsdlobby: 2888, "ciphire-serv": 3888 };

/** Undefined where it is a name of another port. */
export function parsePort(text: string): number | undefined {
  return /^\d{1,5}$/.test(text) ? Number(text) : names[text];
}
