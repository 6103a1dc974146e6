import { buildCsvColumns } from "../../csv.ts";
import { znodeColumns } from "../../zookeeper-clients/presenter/csv-columns.ts";

export const csvColumns = buildCsvColumns(`${znodeColumns} partition leader watches`);
