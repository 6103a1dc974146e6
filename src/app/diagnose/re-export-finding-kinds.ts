/**
 * The kinds of problems that `diagnose` reports. Shell completion and `--ignore` import them from here, to avoid
 * loading the diagnosis code.
 */
export { findingKinds } from "../../diagnose/model/finding-kinds.ts";
