import type { HostParts } from "@mobilecoin-ts/fog-site/internal/host";
import type { Logger } from "@mobilecoin-ts/service";
import type { SiteSettings } from "../site/site-settings.ts";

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
