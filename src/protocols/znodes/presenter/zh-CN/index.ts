/** What what protocols that ask ZooKeeper have in common says about itself, in simplified Chinese. */
import type { ZnodeMessages } from "../en/index.ts";
import { zhCN as board } from "./board.ts";

export const texts: ZnodeMessages = { board };

export { texts as traditional } from "./index.ts" with { script: "traditional" };
