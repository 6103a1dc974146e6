/** The headings that are known, but are not server fields. */

import { isWholeName, matchColumnName } from "./table-column-names.ts";

const addressName = /^(?:.*\W)?(?:name|host|hostname|ip|address)$/i;
const portName = /^(?:(?:.*\W|(?:client|peer|quorum|election|admin)_?)?ports?|.*端口[号號]?)$/i;
const hostName =
  /^(?:host(?:[ _-]?name)?|主[机機](?:名[称稱]?)?|(?:\w+[ _-]|\p{Script=Han}+ ?)?ip(?:[ _-]?(?:address|地址|位址))?)$/iu;
const serverName = /^(?:(?:server|node|pod)?[ _-]?name|pod|address|地址|(?:服务器|节点|机器)名称?|名[称稱])$/i;
const notesName = /^(?:_?comments?|notes?|remarks?|description|备注|備註|说明|說明|描述)$/i;

const placeName =
  /^(?:rack|zone|az|availability zone|region|dc|data ?cent(?:er|re)|site|location|city|room|[机機][房架柜櫃]|可用[区區]|[区區地]域|位置|城市|[数數][据據]中心)$/i;
const ownerName = /^(?:owner|team|contact|[负負][责責]人|管理[员員])$/i;
const inventoryWords = [
  "no\\.?|instance|container|endpoint|domain|序[号號]|[实實]例|容器|域名",
  "hardware|model|cpus?|cores|ram|memory|disks?|ssd|storage|硬件|配置|[规規]格|型[号號]|[内內]存|[磁硬][盘盤]",
  "software|os|operating system|jdk|java|image|version|release|[软軟]件|操作系[统統]|版本",
];
/** Only the whole heading counts, because "rack power" is not a place. */
const inventoryName = new RegExp(`^(?:${inventoryWords.join("|")})$`, "i");

export const isPlaceName = (name: string) => placeName.test(name);
export const isOwnerName = (name: string) => ownerName.test(name);

export function isNoteName(name: string): boolean {
  return notesName.test(name);
}

export function isPortName(name: string): boolean {
  return portName.test(name);
}

export function isRemarkName(name: string): boolean {
  return [addressName, portName, hostName, serverName, notesName].some((pattern) => pattern.test(name));
}

/** Such a column says what a server is called, where it is, what it is made of, or whose it is. */
export function isInventoryName(name: string): boolean {
  return [addressName, portName, placeName, ownerName, inventoryName].some((pattern) => pattern.test(name));
}

export function isHostField(name: string): boolean {
  return hostName.test(name);
}

/** `Name` or `主机名`, but not `IP`. */
export function isNameHeading(name: string): boolean {
  return (hostName.test(name) || serverName.test(name)) && !/ip|address|地址/i.test(name);
}

export function holdsLabels(name: string): boolean {
  return name === "" || hostName.test(name) || serverName.test(name) || matchColumnName(name)?.column === "sid";
}

/** Such as `status`, `node role` or `type`, but not `disk (status)`. */
export function holdsStates(name: string): boolean {
  const column = matchColumnName(name)?.column;
  return (column === "role" || column === "type") && isWholeName(name);
}
