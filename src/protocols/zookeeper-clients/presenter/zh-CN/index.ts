/** Simplified Chinese messages shared by the protocols that use the ZooKeeper service. */
import type { ZnodeMessages } from "../en/index.ts";
import { zhCN as electionTable } from "./election-table.ts";

export const texts: ZnodeMessages = { electionTable };

export { texts as traditional } from "./index.ts" with { script: "traditional" };
