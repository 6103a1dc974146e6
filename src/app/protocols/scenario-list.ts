import type { Language } from "../../messages/languages.ts";

interface Entry {
  readonly name: string;
  readonly protocol: string;
  readonly title: string | undefined;
}

export interface ScenariosDocument {
  readonly type: "scenarios";
  readonly version: 1;
  readonly language: Language;
  readonly scenarios: readonly Entry[];
}
