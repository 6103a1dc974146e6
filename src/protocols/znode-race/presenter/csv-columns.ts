import { buildCsvColumns } from "../../../render/protocol/csv.ts";
import { znodeColumns } from "../../zookeeper-based/presenter/csv-columns.ts";

/** The CSV columns of a znode-race trace. */
export const csvColumns = buildCsvColumns(`${znodeColumns} partition leader watches`);
