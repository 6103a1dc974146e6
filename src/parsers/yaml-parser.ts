// Re-exports the parts of the yaml package that we use. It is CommonJS, so a bundled `import("yaml")` would have no
// named exports.
export { isAlias, isMap, isNode, isScalar, isSeq, parseDocument } from "yaml";
