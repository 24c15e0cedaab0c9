import { openLedgerBlocks } from "@mobilecoin-ts/fog-blocks";
import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { VISIBLE_RINGS } from "../../doctor/host-advice.ts";
import { DAYS_UNTIL_FULL_METRIC } from "../../health/fog-parts.ts";
import { UserError } from "../../user-error.ts";
import { DRAIN_SECONDS, type HandoverEvent } from "../growth/handover.ts";
import type { HostMaps } from "../growth/host-maps.ts";
import type { HostHealth } from "../health/host-health.ts";
import { IngestSlots } from "../keys/ingest-slots.ts";
import { type Capacities, GROWING_PARTS } from "../planning/capacities.ts";
import { formatCount } from "../planning/format-size.ts";
import { launchPart } from "./launch-part.ts";
import type { PartSettings } from "./part-context.ts";
import type { Run } from "./run-context.ts";
import { superviseHost } from "./supervise-host.ts";

const DRAINING = `Leaving wallets to another host for ${DRAIN_SECONDS} seconds`;
const EVENTS: Readonly<Record<HandoverEvent, string>> = {
  drainingToStop: `${DRAINING}, and then stopping (Ctrl-C again to stop now).`,
  drainingToGrow: `${DRAINING}, before a restart with a larger map.`,
  growthPostponed: "Postponed the restart, because no other host can serve wallets now.",
};

/** Prints and returns the first plan. @throws UserError if ingest does not fit, or any part of a host without keys */
export function checkMemory({ site, print }: Run, { planner, hasOutputMap }: HostMaps): Capacities {
  const allocation = planner.allocate();
  const capacities = planner.listCapacities(allocation);
  const shortage = planner.findShortage(allocation);
  if (shortage === undefined) {
    const { expectedEntries, mapCapacity } = capacities.ledger;
    print(
      `The ledger has ${formatCount(expectedEntries)} outputs. Fog has room for ${formatCount(mapCapacity)}, and needs up to ${planner.describeMemory(allocation)}.`,
    );
  } else if (allocation.ingest !== undefined && new IngestSlots(site.files.keys).list().length > 0) {
    print(
      `Warning: ${shortage.message}; ${shortage.advice}. Until then, ingest runs, but this host cannot serve wallets.`,
    );
  } else throw new UserError(shortage.message, { advice: shortage.advice });
  if (!hasOutputMap) print(`Warning: ${VISIBLE_RINGS}.`);
  return capacities;
}

/** Starts the servers with a new plan for each start, and supervises them until shutdown. */
export function startServers(
  { site, parts, keep, print, logger }: Run,
  settings: PartSettings,
  health: HostHealth,
  maps: HostMaps,
  database: RecoveryDatabase,
): void {
  const blocks = keep(
    openLedgerBlocks({ ledgerFolder: site.files.ledger, watcherFolder: site.files.watcher }),
  );
  const embedded = site.database === undefined ? database : undefined;
  parts.start("report", (log) => launchPart("report", settings, log, embedded));
  parts.start("ingest", (log) =>
    launchPart("ingest", { ...site, capacities: maps.reserve("ingest") }, log, embedded),
  );
  for (const part of GROWING_PARTS) {
    parts.start(part, async (log) => {
      await maps.recount(blocks, database);
      const capacities = maps.reserve(part);
      const { mapCapacity } = capacities[part];
      if (mapCapacity !== settings.capacities[part].mapCapacity)
        print(`Fog ${part} starts with room for ${formatCount(mapCapacity)} outputs.`);
      return launchPart(part, { ...site, capacities }, log, embedded);
    });
  }

  parts.gauge({
    name: DAYS_UNTIL_FULL_METRIC,
    help: "Estimated days until a part of fog run has filled the largest map that its memory and manifest allow.",
    labels: ["part"],
    collect(gauge) {
      for (const { part, daysUntilFull } of maps.forecast()) gauge.set({ part }, Math.floor(daysUntilFull));
    },
  });

  keep(
    superviseHost({
      parts,
      health,
      maps,
      blocks,
      database,
      address: site.peerAddress,
      token: site.database?.token,
      onEvent: (event) => print(EVENTS[event]),
      onRestart: (part) =>
        print(`Restarting ${part} with a larger map. This host cannot serve wallets until it has loaded.`),
      logger,
    }),
  );
}
