import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { isBuilt } from "../src/build/checkout.mjs";

/** Bundles the program if it is out of date, because some tests run it as its users do. */
export default function setup(): void {
  const root = join(import.meta.dirname, "..");
  if (!isBuilt(root)) execFileSync(process.execPath, ["src/build/build-all.mjs"], { cwd: root, stdio: "inherit" });
}
