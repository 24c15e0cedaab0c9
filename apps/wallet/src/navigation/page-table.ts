import type { ComponentType } from "preact";

/** Pages keyed by the first segment of their route. */
export type Pages = Readonly<Record<string, ComponentType>>;
