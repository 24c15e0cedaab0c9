import type { BlockProvider } from "@mobilecoin-ts/fog-blocks";
import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { abortable } from "@mobilecoin-ts/runtime";
import { type Logger, PeriodicTask } from "@mobilecoin-ts/service";
import { growMaps } from "../growth/grow-maps.ts";
import { Handover, type HandoverEvent } from "../growth/handover.ts";
import type { HostMaps } from "../growth/host-maps.ts";
import type { HostHealth } from "../health/host-health.ts";
import { OtherHosts } from "../health/other-hosts.ts";
import { watchHealth } from "../health/watch-health.ts";
import { HostRegistry } from "../keys/host-registry.ts";
import type { HostParts } from "../parts/host-parts.ts";
import { LoadingMark } from "../parts/loading-mark.ts";
import type { GrowingPart } from "../planning/capacities.ts";

const GROWTH_INTERVAL_MS = 5_000;

interface SupervisionOptions {
  readonly parts: HostParts;
  readonly health: HostHealth;
  readonly maps: HostMaps;
  readonly blocks: BlockProvider;
  readonly database: RecoveryDatabase;
  /** This host's private address, as `host:port`. */
  readonly address: string;
  /** The site's token. A trial has none. */
  readonly token: string | undefined;
  readonly onEvent: (event: HandoverEvent) => void;
  /** Called when a part restarts to grow. */
  readonly onRestart: (part: GrowingPart) => void;
  readonly logger: Logger;
}

/** Keeps a host's health current and grows its maps. Disposal drains the host, so its parts and ports must still be open. */
export function superviseHost(options: SupervisionOptions): AsyncDisposable {
  const { parts, health, maps, blocks, database, address, token, onEvent, onRestart, logger } = options;
  const others = token === undefined ? undefined : new OtherHosts(new HostRegistry(database, token), address);
  const handover =
    others && new Handover({ health, others, mark: new LoadingMark(database, address), onEvent });
  const tasks = new AsyncDisposableStack();
  tasks.use(watchHealth({ health, parts, database, others, logger }));
  tasks.defer(() => handover?.drainToStop());

  const isReady = (part: GrowingPart) => parts.readState(part).isReady;
  const restart = (part: GrowingPart) => {
    if (parts.restart(part, "restarting with a larger map")) onRestart(part);
  };
  const grow = async (signal: AbortSignal) => {
    await abortable(maps.recount(blocks, database), signal);
    await growMaps(maps, { isReady, restart }, handover, signal);
  };
  tasks.use(new PeriodicTask(grow, { name: "map growth", intervalMs: GROWTH_INTERVAL_MS, logger }));
  return tasks;
}
