declare module "virtual:document-schemas" {
  /** JSON Schemas, by the names that `Documents` has. */
  const schemas: Readonly<Record<string, object>>;
  export default schemas;
}
