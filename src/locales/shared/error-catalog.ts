import type { ErrorCode } from "../../errors/error-codes.ts";
import type { MessagePart } from "../../errors/message-parts.ts";

/** Plain data that has a text in every language: its kind, and what it tells of. */
type Told = readonly [kind: string, ...data: unknown[]];

/** The texts of a language: one for each kind, made from what it tells of. */
export type MessagesByCode<Union extends Told> = {
  readonly [Each in Union as Each[0]]: Each extends readonly [string]
    ? string
    : Each extends readonly [string, ...infer Data]
      ? (...data: Data) => string
      : never;
};

/** What a language must say of problems. */
export type ErrorMessages = MessagesByCode<ErrorCode>;
/** What it must say of their parts. */
export type MessagePartCatalog = MessagesByCode<MessagePart>;

/** The text in the language of the catalogue. */
export function formatByCode<Union extends Told>(texts: MessagesByCode<Union>, [kind, ...data]: Union): string {
  const text = texts[kind as keyof typeof texts] as string | ((...data: readonly unknown[]) => string);
  return typeof text === "string" ? text : text(...data);
}
