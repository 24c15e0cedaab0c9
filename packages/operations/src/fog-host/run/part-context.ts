import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import type { Logger, MetricsRegistry } from "@mobilecoin-ts/service";
import type { SiteSettings } from "../config/site-settings.ts";
import type { Part } from "../parts/supervised-part.ts";
import type { Capacities } from "../planning/capacities.ts";

export interface PartSettings extends SiteSettings {
  readonly capacities: Capacities;
}

export interface PartContext {
  readonly settings: PartSettings;
  /** The resources that are closed when the part stops. */
  readonly resources: AsyncDisposableStack;
  readonly openDatabase: (access: "read" | "write") => Promise<RecoveryDatabase>;
  readonly logger: Logger;
  readonly metrics: MetricsRegistry;
  readonly signal: AbortSignal;
  readonly onFatal: (error: unknown) => void;
}

/** A part's state, and any metrics that are not in the context's registry. */
export type StartedPart = Pick<Part, "readState"> & Partial<Pick<Part, "readMetrics">>;
