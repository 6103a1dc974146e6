declare module "virtual:document-schemas" {
  /** The generated JSON Schemas, keyed by the property names of `Documents`. */
  const schemas: Readonly<Record<string, object>>;
  export default schemas;
}
