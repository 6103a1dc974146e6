import * as v from "valibot";
import { describeValue } from "../../errors/quote-value.ts";
import { isMapping } from "../../formats/object-type-guards.ts";
import { maxLinks } from "../model/limits.ts";
import { dualSchema, listSchema, objectSchema, optional, reject, required, sid } from "./valibot-helpers.ts";

const pair = v.strictTuple([sid, sid]);
const invalidPair = reject((input) => ["expected", ["sidPair", "[1, 2]"], describeValue(input)]);
const twoSids = dualSchema(pair, (input) => (Array.isArray(input) && input.length === 2 ? pair : invalidPair));

/** `example` is shown in error messages. */
export function linkSchema<More extends v.ObjectEntries>(example: string, extraFields: More) {
  const oneWay = objectSchema(["objectSuchAs", example], {
    from: optional(sid, "The sid of the sending server. Default: every server"),
    to: optional(sid, "The sid of the receiving server. Default: every server"),
    ...extraFields,
  });
  const bothWays = objectSchema(["objectSuchAs", example], {
    between: required(twoSids, "The sids at the two ends of the link. Applies to both directions"),
    ...extraFields,
  });
  return dualSchema(v.union([oneWay, bothWays]), (input) =>
    isMapping(input) && Object.hasOwn(input, "between") ? bothWays : oneWay,
  );
}

export const cutLinkSchema = linkSchema("{ from: 1, to: 2 }", {});

export const cutLinksSchema = listSchema(cutLinkSchema, ["links", "[{ from: 1, to: 2 }]"], maxLinks);
