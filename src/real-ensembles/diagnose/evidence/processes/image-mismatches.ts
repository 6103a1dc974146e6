/** Java cannot find ZooKeeper, because the start script was written for another image. */

import type { Document } from "../pasted-text/document.ts";

export interface ImageMismatch {
  readonly file: string;
  readonly image: string | undefined;
  /** The ZooKeeper path after `-cp`. */
  readonly path: string | undefined;
}

const mainClassMissing =
  /main class \S*(?:QuorumPeerMain|ZooKeeperServerMain)|加载主类 ?\S*(?:QuorumPeerMain|ZooKeeperServerMain)/;
const mentionsContainer =
  /\b(?:kubectl|oc|docker|podman|nerdctl|crictl) (?:\S+ )*(?:logs|run|compose|get|describe|exec|start)\b|\bdocker-compose\b|^[\w.-]+ +\| |CrashLoopBackOff|\bkind: (?:StatefulSet|Deployment|Pod)\b|docker-entrypoint/m;
/** The source package fails with the same "main class not found" error. */
const sourceRelease = /apache-zookeeper-\d+(?:\.\d+)+(?:-\w+)?(?<!-bin)(?:\.tar\.gz|\/)/;

export function readImageMismatches({ file, text }: Document): ImageMismatch[] {
  if (!mainClassMissing.test(text) || !mentionsContainer.test(text) || sourceRelease.test(text)) return [];
  const image = /(?<![\w./-])((?:[\w.-]+(?::\d+)?\/)*[\w.-]*(?:zookeeper|zk|kafka)[\w.-]*:v?\d[\w.-]*)/.exec(text)?.[1];
  const path = /(?:-cp|-classpath|CLASSPATH=)\s*['"]?([^\s'":]*(?:zookeeper|kafka)[^\s'":/]*)/.exec(text)?.[1];
  return [{ file, image, path }];
}
