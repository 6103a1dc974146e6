/** The kinds of findings, for completion and `--ignore`. Importing them does not load the rest of `diagnose`. */
export { findingKinds } from "../../diagnose/model/finding-kinds.ts";
