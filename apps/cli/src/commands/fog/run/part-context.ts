import type { Part } from "@mobilecoin-ts/fog-site/internal";
import type { Capacities } from "@mobilecoin-ts/fog-site/internal/planning";
import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import type { Logger, MetricsRegistry } from "@mobilecoin-ts/service";
import type { SiteSettings } from "../site/site-settings.ts";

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
