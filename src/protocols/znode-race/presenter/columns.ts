import { buildCsvColumns } from "../../../render/protocol/csv.ts";
import { znodeColumns } from "../../znodes/presenter/columns.ts";

/** Of traces as CSV. */
export const csvColumns = buildCsvColumns(`${znodeColumns} partition leader watches`);
