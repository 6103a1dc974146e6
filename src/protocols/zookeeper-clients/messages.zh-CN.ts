import { texts as electionTable } from "./election-table.zh-CN.ts";
import type { ZnodeMessages } from "./messages.en.ts";

export const texts: ZnodeMessages = { electionTable };
