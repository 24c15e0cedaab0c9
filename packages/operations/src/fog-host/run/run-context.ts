import type { Logger } from "@mobilecoin-ts/service";
import type { SiteSettings } from "../config/site-settings.ts";
import type { HostParts } from "../parts/host-parts.ts";

/** The state that the steps of `fog run` share. */
export interface Run {
  readonly site: SiteSettings;
  readonly parts: HostParts;
  /** Closes a resource at shutdown, before those that were kept earlier. */
  readonly keep: <T extends AsyncDisposable>(resource: T) => T;
  readonly print: (line: string) => void;
  readonly logger: Logger;
  readonly signal: AbortSignal;
}
