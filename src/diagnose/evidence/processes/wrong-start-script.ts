/** Detects containers in which Java cannot find ZooKeeper, because the start script was written for another image. */
import type { Document } from "../pasted-text/split-into-lines.ts";

export interface ImageMismatch {
  readonly file: string;
  /** The container image, such as "zookeeper:3.4.13", or "" if the text does not show it. */
  readonly image: string;
  /** The ZooKeeper path that the start script passes to Java with `-cp`, or "" if the input does not show it. */
  readonly path: string;
}

const mainClassMissing =
  /main class \S*(?:QuorumPeerMain|ZooKeeperServerMain)|加载主类 ?\S*(?:QuorumPeerMain|ZooKeeperServerMain)/;
const mentionsContainer =
  /\b(?:kubectl|oc|docker|podman|nerdctl|crictl) (?:\S+ )*(?:logs|run|compose|get|describe|exec|start)\b|\bdocker-compose\b|^[\w.-]+ +\| |CrashLoopBackOff|\bkind: (?:StatefulSet|Deployment|Pod)\b|docker-entrypoint/m;
/**
 * Matches the name of ZooKeeper's source package, which lacks the "-bin" suffix. That package cannot be run, and fails
 * with the same "main class not found" error as a wrong Docker image.
 */
const sourceRelease = /apache-zookeeper-\d+(?:\.\d+)+(?:-\w+)?(?<!-bin)(?:\.tar\.gz|\/)/;

export function readImageMismatches({ file, text }: Document): ImageMismatch[] {
  if (!mainClassMissing.test(text) || !mentionsContainer.test(text) || sourceRelease.test(text)) return [];
  const image =
    /(?<![\w./-])((?:[\w.-]+(?::\d+)?\/)*[\w.-]*(?:zookeeper|zk|kafka)[\w.-]*:v?\d[\w.-]*)/.exec(text)?.[1] ?? "";
  const path = /(?:-cp|-classpath|CLASSPATH=)\s*['"]?([^\s'":]*(?:zookeeper|kafka)[^\s'":/]*)/.exec(text)?.[1] ?? "";
  return [{ file, image, path }];
}
