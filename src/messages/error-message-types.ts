import type { ErrorCode } from "../errors/error-codes.ts";
import type { MessagePart } from "../errors/message-parts.ts";

/** A language-independent message: a code followed by its arguments. */
type CodedMessage = readonly [kind: string, ...data: unknown[]];

/** Maps each message code to its text. If the code has arguments, the text is a function that takes them. */
export type MessagesByCode<Union extends CodedMessage> = {
  readonly [Each in Union as Each[0]]: Each extends readonly [string]
    ? string
    : Each extends readonly [string, ...infer Data]
      ? (...data: Data) => string
      : never;
};

/** The error messages that every language must define. */
export type ErrorMessages = MessagesByCode<ErrorCode>;
/** The phrases used inside error messages, such as "a list". Every language must define them all. */
export type MessagePartCatalog = MessagesByCode<MessagePart>;

/** Looks up a code in a message catalogue and formats it with its arguments. */
export function formatByCode<Union extends CodedMessage>(texts: MessagesByCode<Union>, [kind, ...data]: Union): string {
  const text = texts[kind as keyof typeof texts] as string | ((...data: readonly unknown[]) => string);
  return typeof text === "string" ? text : text(...data);
}
