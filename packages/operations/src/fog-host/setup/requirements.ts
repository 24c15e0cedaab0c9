import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { type ChainSize, queryChainSize } from "../config/count-outputs.ts";
import { measureMemory, readMapCosts } from "../config/map-costs.ts";
import type { SiteSettings } from "../config/site-settings.ts";
import { CapacityPlanner } from "../planning/capacities.ts";
import { countRecords } from "../planning/count-contents.ts";
import { formatBytes, formatCount } from "../planning/format-size.ts";

const MAIN_NETWORK: ChainSize = { blocks: 4e6, outputs: 10e6 };
/** The bytes per block and per output ("First sync" in docs/performance.md). */
const DOWNLOAD_BYTES: ChainSize = { blocks: 8_400, outputs: 330 };
/** The disk space includes the watcher's database and the temporary files of the first sync. */
const DISK_BYTES: ChainSize = { blocks: 500, outputs: 1_130 };

/** Returns a paragraph with the download, disk space and memory that a new host needs. It queries the nodes. */
export async function describeRequirements(site: SiteSettings): Promise<string> {
  const reported = await queryChainSize(site.chain);
  const { blocks, outputs } = reported ?? MAIN_NETWORK;
  const estimate = (unit: ChainSize) =>
    formatBytes(Math.max(0.1e9, unit.blocks * blocks + unit.outputs * outputs));
  const size = `${formatCount(blocks)} blocks and ${formatCount(outputs)} outputs`;
  const subject = reported
    ? `For the chain's ${size}`
    : `The network's nodes did not respond. For an example chain of ${size}`;
  // The host is already set up, so a failed estimate must not fail the command.
  const memory = await describeMemory(site, outputs, reported !== undefined).catch(
    (error: unknown) => `unknown: ${reasonOf(error)}`,
  );
  return `${subject}, this host will need:
  Download       about ${estimate(DOWNLOAD_BYTES)}
  Disk           about ${estimate(DISK_BYTES)}
  Memory         ${memory}`;
}

async function describeMemory(site: SiteSettings, outputs: number, isRealChain: boolean): Promise<string> {
  await using database =
    isRealChain && site.database ? RecoveryDatabase.onServer({ url: site.database.url }) : undefined;
  const contents = {
    ledger: outputs,
    view: database ? await countRecords(database, outputs) : 0,
    recentOutputs: 0,
  };
  const costs = await readMapCosts(site.enclaves);
  const planner = new CapacityPlanner(costs, contents, measureMemory(site.enclaves));
  const wanted = planner.describeMemory(
    new CapacityPlanner(costs, contents, { ordinary: Infinity }).allocateMinimum(),
  );
  const shortage = isRealChain ? planner.findShortage(planner.allocate()) : undefined;
  return shortage === undefined ? wanted : `${wanted}\nWarning: ${shortage.message}; ${shortage.advice}`;
}
