/** Containers in which Java does not find ZooKeeper: the script that starts it is made for another image. */
import type { Document } from "../document/document.ts";

export interface ImageMismatch {
  readonly file: string;
  /** "zookeeper:3.4.13"; "" where nothing shows it. */
  readonly image: string;
  /** Where the script seeks ZooKeeper; "" where nothing shows it. */
  readonly path: string;
}

const lacking =
  /main class \S*(?:QuorumPeerMain|ZooKeeperServerMain)|加载主类 ?\S*(?:QuorumPeerMain|ZooKeeperServerMain)/;
const ofContainer =
  /\b(?:kubectl|oc|docker|podman|nerdctl|crictl) (?:\S+ )*(?:logs|run|compose|get|describe|exec|start)\b|\bdocker-compose\b|^[\w.-]+ +\| |CrashLoopBackOff|\bkind: (?:StatefulSet|Deployment|Pod)\b|docker-entrypoint/m;
/** A release that can run is unpacked to a folder that ends with -bin. */
const sources = /apache-zookeeper-\d+(?:\.\d+)+(?:-\w+)?(?<!-bin)(?:\.tar\.gz|\/)/;

export function readImageMismatches({ file, text }: Document): ImageMismatch[] {
  if (!lacking.test(text) || !ofContainer.test(text) || sources.test(text)) return [];
  const image =
    /(?<![\w./-])((?:[\w.-]+(?::\d+)?\/)*[\w.-]*(?:zookeeper|zk|kafka)[\w.-]*:v?\d[\w.-]*)/.exec(text)?.[1] ?? "";
  const path = /(?:-cp|-classpath|CLASSPATH=)\s*['"]?([^\s'":]*(?:zookeeper|kafka)[^\s'":/]*)/.exec(text)?.[1] ?? "";
  return [{ file, image, path }];
}
