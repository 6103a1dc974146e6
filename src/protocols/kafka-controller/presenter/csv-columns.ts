import { buildCsvColumns } from "../../csv.ts";
import { znodeColumns } from "../../zookeeper-clients/presenter/csv-columns.ts";

export const csvColumns =
  buildCsvColumns(`${znodeColumns} partitions ends epoch winner live gone back controllerEpoch partition
  replicas leader was isr isrWas selector rpc current leads follows end highWatermark remaining content.because.selector
  content.because.reason content.controllerEpoch content.partitions content.live content.remove content.rpc content.epoch
  content.remaining content.refused action.command.preferred-election action.command.shut-down`);
