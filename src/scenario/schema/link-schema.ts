/** The shape of single links: which they are, and what else is said of them. */
import * as v from "valibot";
import { describeValue } from "../../errors/quote.ts";
import { isMapping } from "../../parsers/plain-data.ts";
import { maxLinks } from "../model/limits.ts";
import { either, listSchema, objectSchema, optional, reject, required, sid } from "./builders.ts";

const pair = v.strictTuple([sid, sid]);
const noPair = reject((input) => ["expected", ["sidPair", "[1, 2]"], describeValue(input)]);
const twoSids = either(pair, (input) => (Array.isArray(input) && input.length === 2 ? pair : noPair));

/**
 * One direction of a link, or of several, as `from` and `to`, or both directions of one as `between`.
 *
 * @param example of such an object
 * @param more its other fields
 */
export function linkSchema<More extends v.ObjectEntries>(example: string, more: More) {
  const oneWay = objectSchema(["objectSuchAs", example], {
    from: optional(sid, "Where it begins; default: at every server"),
    to: optional(sid, "Where it ends; default: at every server"),
    ...more,
  });
  const bothWays = objectSchema(["objectSuchAs", example], {
    between: required(twoSids, "The two ends of a link, of which both directions are meant"),
    ...more,
  });
  return either(v.union([oneWay, bothWays]), (input) =>
    isMapping(input) && Object.hasOwn(input, "between") ? bothWays : oneWay,
  );
}

export const cutLinkSchema = linkSchema("{ from: 1, to: 2 }", {});

export const cutLinksSchema = listSchema(cutLinkSchema, ["links", "[{ from: 1, to: 2 }]"], maxLinks);
