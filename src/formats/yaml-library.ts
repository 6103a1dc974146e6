// Re-exports the parts of the yaml package that this program uses. The package is CommonJS, so importing it directly
// with `import("yaml")` would give no named exports in the bundle.
export { isAlias, isMap, isNode, isScalar, isSeq, parseDocument } from "yaml";
