import type { MyidFile } from "../evidence/data-dir.ts";
import type { Facts } from "./facts.ts";

/** Leaves out a myid file that shows the same server again: that of a container, or one in a copied folder. */
export function selectOneMyidPerServer(facts: Facts): MyidFile[] {
  const names = new Map(facts.configs.map(({ file, container }) => [file, container?.name]));
  const containers = facts.myids.filter(({ file }) => names.has(file));
  const unmatched = new Set(containers);
  return facts.myids.filter((myid) => {
    if ("setup" in myid) return true;
    if (isInCopiedFolder(myid, facts)) return false;
    const named = containers.filter(({ file }) => mentions(myid, names.get(file)));
    const owner = (named.length > 0 ? named : containers).find((one) => one.id === myid.id && unmatched.has(one));
    return !(owner && unmatched.delete(owner));
  });
}

/** As in `zoo1/data/myid` and `docker exec shop-zoo1-1 cat /data/myid`. */
function mentions({ file, host }: MyidFile, container: string | undefined): boolean {
  const separate = (name: string) => `/${name.replace(/[\\_.-]/g, "/")}/`;
  return container !== undefined && separate(host ?? file).includes(separate(container));
}

/** If `old/zk1/zookeeper.log` repeats `new/zk1/zookeeper.log`, then `old/zk1/myid` repeats `new/zk1/myid`. */
function isInCopiedFolder({ file, id }: MyidFile, { servers, myids }: Facts): boolean {
  return servers.copies.some(({ copy, of }) => {
    if (copy.sid !== id) return false;
    const [from, to] = [copy.file.split(/[/\\]/), of.file.split(/[/\\]/)];
    do {
      from.pop();
      to.pop();
    } while (from.length > 0 && from.at(-1) === to.at(-1));
    const parts = file.split(/[/\\]/);
    const original = [...to, ...parts.slice(from.length)].join("/");
    if (original === parts.join("/") || from.some((name, at) => name !== parts[at])) return false;
    return myids.some((other) => other.id === id && other.file.replaceAll("\\", "/") === original);
  });
}
