import { buildCsvColumns } from "../../csv.ts";

export const csvColumns =
  buildCsvColumns(`sid from to reason master sees versions masters need chosen why have version nodes
  attempt of node other otherVersion yields kind content.round content.vain content.master content.version content.nodes
  content.attempt`);
