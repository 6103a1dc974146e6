/** Validates documents against the JSON Schemas that the build generates. Fields missing from the schema are errors. */

interface Schema {
  readonly $ref?: string;
  readonly $defs?: Readonly<Record<string, Schema>>;
  readonly anyOf?: readonly Schema[];
  readonly allOf?: readonly Schema[];
  readonly type?: string;
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly pattern?: string;
  readonly items?: Schema | false;
  readonly prefixItems?: readonly Schema[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly additionalProperties?: Schema;
}

/** Returns where and why a document violates the schema, or undefined if it is valid. */
export function findSchemaViolation(document: unknown, schema: object): string | undefined {
  return new SchemaValidator(schema as Schema).problem(schema as Schema, document, "$");
}

class SchemaValidator {
  readonly #root: Schema;

  constructor(root: Schema) {
    this.#root = root;
  }

  problem(schema: Schema, value: unknown, path: string): string | undefined {
    const { anyOf, const: only, enum: known, pattern, type } = this.#whole(schema);
    if (anyOf) return this.#problemOfAll(anyOf, value, path);
    const isKnown = only !== undefined ? value === only : (known?.includes(value) ?? true);
    if (!isKnown) return `${path}: ${JSON.stringify(value)} is not among ${JSON.stringify(known ?? only)}`;
    if (pattern && !new RegExp(pattern).test(String(value))) return `${path}: ${value} is not like ${pattern}`;
    if (type === undefined) return undefined;
    const found = value === null ? "null" : Array.isArray(value) ? "array" : typeof value;
    if (found !== type) return `${path}: ${found} instead of ${type}`;
    if (type === "array") return this.#problemOfItems(this.#whole(schema), value as unknown[], path);
    return type === "object" ? this.#problemOfFields(this.#whole(schema), value as object, path) : undefined;
  }

  /** Checks a value against alternative schemas. If none matches, returns the problem with the longest path. */
  #problemOfAll(schemas: readonly Schema[], value: unknown, path: string): string | undefined {
    let furthest = "";
    for (const schema of schemas) {
      const problem = this.problem(schema, value, path);
      if (problem === undefined) return undefined;
      if (pathOf(problem).length > pathOf(furthest).length) furthest = problem;
    }
    return furthest;
  }

  #problemOfItems({ items, prefixItems = [] }: Schema, values: readonly unknown[], path: string): string | undefined {
    for (const [at, value] of values.entries()) {
      const schema = prefixItems[at] ?? items;
      const problem = schema ? this.problem(schema, value, `${path}[${at}]`) : `${path}[${at}]: too many`;
      if (problem) return problem;
    }
    return undefined;
  }

  #problemOfFields(schema: Schema, value: object, path: string): string | undefined {
    const { properties = {}, required = [], additionalProperties } = schema;
    const missing = required.find((name) => !Object.hasOwn(value, name));
    if (missing) return `${path}.${missing}: missing`;
    for (const [name, field] of Object.entries(value)) {
      const own = Object.hasOwn(properties, name) ? properties[name] : additionalProperties;
      const problem = own ? this.problem(own, field, `${path}.${name}`) : `${path}.${name}: not in the schema`;
      if (problem) return problem;
    }
    return undefined;
  }

  /** Resolves a schema's `$ref`, and merges the parts of an `allOf` into one schema. */
  #whole(schema: Schema): Schema {
    if (schema.$ref) {
      const named = this.#root.$defs?.[schema.$ref.replace("#/$defs/", "")];
      if (!named) throw new Error(`no ${schema.$ref}`);
      return this.#whole(named);
    }
    if (!schema.allOf) return schema;
    const all = schema.allOf.map((one) => this.#whole(one));
    const properties = Object.assign({}, ...all.map((one) => one.properties));
    return { type: "object", properties, required: all.flatMap(({ required = [] }) => required) };
  }
}

function pathOf(problem: string): string {
  return problem.slice(0, problem.indexOf(":"));
}
