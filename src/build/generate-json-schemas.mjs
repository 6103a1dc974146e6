// Generates the JSON Schemas of the program's output from the types in `src/wiring/json-output-types.ts`. Doc comments
// become descriptions, and a bigint becomes a hexadecimal zxid string.
// Usage: generate-json-schemas.mjs [FILE]    the default is fixtures/schemas.json
import { writeFileSync } from "node:fs";
import { isTypeNode, isUnionTypeNode } from "typescript/ast";
import { API, SymbolFlags, TypeFlags } from "typescript/sync";
import { schemasFile } from "./embed-json-schemas.mjs";
import { createProgram, findExportedType } from "./typescript-program.mjs";

const documents = "src/wiring/json-output-types.ts";

const zxid = { type: "string", pattern: "^0x[0-9a-f]{1,16}$", description: "zxid, 64 bits, unsigned" };

/** Converts TypeScript types to JSON Schema. Named types are written once, under `$defs`. */
class SchemaMaker {
  #checker;
  #names = new Map();
  #defs = {};

  constructor(checker) {
    this.#checker = checker;
  }

  document(type) {
    this.#names.clear();
    this.#defs = {};
    const schema = this.#inline(type);
    return { ...schema, ...(Object.keys(this.#defs).length > 0 && { $defs: this.#defs }) };
  }

  #schema(type) {
    const name = this.#nameOf(type);
    if (name === undefined) return this.#inline(type);
    if (!this.#names.has(type)) {
      const taken = Object.hasOwn(this.#defs, name) ? `${name}${this.#names.size}` : name;
      this.#names.set(type, taken);
      this.#defs[taken] = {};
      this.#defs[taken] = this.#inline(type);
    }
    return { $ref: `#/$defs/${this.#names.get(type)}` };
  }

  #nameOf(type) {
    const symbol = symbolOf(type);
    const isObject = type.isUnionType() ? type.getTypes().some((one) => one.flags & TypeFlags.Object) : isShape(type);
    if (!symbol || !isObject || symbol.name.startsWith("__") || this.#isGeneric(type)) return undefined;
    return isOwn(symbol) ? symbol.name : undefined;
  }

  #isGeneric(type) {
    const ownArguments = type.isTypeReference() ? this.#checker.getTypeArguments(type) : [];
    return ownArguments.length > 0 || type.getAliasTypeArguments().length > 0;
  }

  #inline(type) {
    if (type.isUnionType()) return this.#union(type.getTypes());
    if (type.flags & (TypeFlags.Any | TypeFlags.Unknown)) return {};
    if (type.flags & TypeFlags.BigIntLike) return zxid;
    if (type.isStringLiteralType() || type.isNumberLiteralType()) return { const: type.value };
    if (type.flags & TypeFlags.BooleanLiteral) return { const: type.value };
    if (type.flags & TypeFlags.StringLike) return { type: "string" };
    if (type.flags & TypeFlags.Number) return { type: "number" };
    if (type.flags & TypeFlags.Null) return { type: "null" };
    if (this.#checker.isTupleType(type)) return this.#tuple(type);
    if (this.#checker.isArrayType(type)) {
      return { type: "array", items: this.#schema(this.#checker.getTypeArguments(type)[0]) };
    }
    if (type.isIntersectionType() && type.getTypes().some((one) => this.#nameOf(one) !== undefined)) {
      return { allOf: type.getTypes().map((one) => this.#schema(one)) };
    }
    if (type.getCallSignatures().length > 0 || !isShape(type) || isOfLibrary(type.getSymbol())) {
      throw new Error(`no JSON is made of ${this.#checker.typeToString(type)}`);
    }
    return this.#object(type);
  }

  #tuple(type) {
    const items = this.#checker.getTypeArguments(type).map((item) => this.#schema(item));
    return { type: "array", prefixItems: items, items: false, minItems: items.length };
  }

  #union(types) {
    const present = types.filter(({ flags }) => !(flags & TypeFlags.Undefined));
    const [texts, others] = split(present, (one) => one.isStringLiteralType());
    const [booleans, rest] = split(others, ({ flags }) => flags & TypeFlags.BooleanLiteral);
    const options = [
      ...(texts.length > 1
        ? [{ type: "string", enum: texts.map(({ value }) => value) }]
        : texts.map((one) => this.#schema(one))),
      ...(booleans.length > 1 ? [{ type: "boolean" }] : booleans.map((one) => this.#schema(one))),
      ...rest.map((one) => this.#schema(one)),
    ];
    return options.length === 1 ? options[0] : { anyOf: options };
  }

  #object(type) {
    const properties = {};
    const required = [];
    for (const symbol of this.#checker.getPropertiesOfType(type)) {
      const own = this.#checker.getTypeOfSymbol(symbol);
      const description = commentOf(symbol, this.#checker);
      const schema = this.#schema(own);
      properties[symbol.name] = { ...schema, ...(description && { description }) };
      if (!(symbol.flags & SymbolFlags.Optional) && !mayBeUndefined(own)) required.push(symbol.name);
    }
    const rest = type.getStringIndexType();
    const description = unionMemberComment(type) ?? this.#ownComment(type);
    return {
      type: "object",
      ...(description && { description }),
      properties,
      ...(required.length > 0 && { required }),
      ...(rest && { additionalProperties: this.#schema(rest) }),
    };
  }

  #ownComment(type) {
    return this.#nameOf(type) && commentOf(symbolOf(type), this.#checker);
  }
}

const commentOf = (symbol, checker) => symbol.getDocumentationComment(checker).replaceAll("\n", " ");
const symbolOf = (type) => type.getAliasSymbol() ?? type.getSymbol();
const split = (all, isFirst) => [all.filter(isFirst), all.filter((one) => !isFirst(one))];
const isShape = (type) => Boolean(type.flags & (TypeFlags.Object | TypeFlags.Intersection));
const mayBeUndefined = (type) =>
  Boolean(type.flags & TypeFlags.Undefined) || (type.isUnionType() && type.getTypes().some(mayBeUndefined));
const isOwn = (symbol) => symbol.declarations.some(({ path }) => !path.includes("node_modules"));
const isOfLibrary = (symbol) => symbol && !symbol.name.startsWith("__") && !isOwn(symbol);

/** Returns the doc comment above one member of a union type (above its `|`). */
function unionMemberComment(type) {
  for (const one of type.isIntersectionType() ? type.getTypes() : [type]) {
    let node = one.getSymbol()?.declarations[0]?.resolve();
    while (node && !isUnionTypeNode(node.parent ?? node) && isTypeNode(node.parent ?? node)) node = node.parent;
    if (!node?.parent || !isUnionTypeNode(node.parent)) continue;
    const { types } = node.parent;
    const from = types[types.indexOf(node) - 1]?.end ?? node.parent.pos;
    const before = node.getSourceFile().text.slice(from, node.getStart());
    const [, comment] = /\/\*\*(.*?)\*\//s.exec(before) ?? [];
    if (comment)
      return comment
        .replace(/\n\s*\*/g, " ")
        .replace(/\s+/g, " ")
        .trim();
  }
  return undefined;
}

/** A bare array, which some commands print in place of their document, has no version of its own. */
function versionOf(type, checker) {
  const forms = type.isUnionType() ? type.getTypes() : [type];
  const [field] = forms.flatMap((form) => form.getProperty("version") ?? []);
  return checker.getTypeOfSymbol(field).value;
}

/** Returns the schema of each member of the `Documents` type, keyed by name. */
function generateSchemas(program) {
  const { checker } = program.getProject();
  const all = findExportedType(program, documents, "Documents");
  const maker = new SchemaMaker(checker);
  return Object.fromEntries(
    checker.getPropertiesOfType(all).map((symbol) => {
      const { name } = symbol;
      const type = checker.getTypeOfSymbol(symbol);
      const schema = {
        $schema: "https://json-schema.org/draft/2020-12/schema",
        $id: `urn:zk-elect:${name}:${versionOf(type, checker)}`,
        title: commentOf(symbol, checker),
        ...maker.document(type),
      };
      return [name, schema];
    }),
  );
}

using compiler = new API();
const schemas = generateSchemas(createProgram(compiler, documents));
writeFileSync(process.argv[2] ?? schemasFile, `${JSON.stringify(schemas, null, 2)}\n`);
