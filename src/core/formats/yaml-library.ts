// The yaml package is CommonJS, so a direct `import("yaml")` would give no named exports in the bundle.
export { isAlias, isMap, isNode, isScalar, isSeq, parseDocument } from "yaml";
