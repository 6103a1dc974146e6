import { buildCsvColumns } from "../../../render/protocol/csv.ts";
import { znodeColumns } from "../../zookeeper-based/presenter/csv-columns.ts";

export const csvColumns = buildCsvColumns(`${znodeColumns} partition leader watches`);
