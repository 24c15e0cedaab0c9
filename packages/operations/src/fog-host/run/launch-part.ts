import { withNodeMemorySettings } from "@mobilecoin-ts/consensus/memory";
import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { VERSION } from "@mobilecoin-ts/runtime/version";
import { type Logger, logFilterOf } from "@mobilecoin-ts/service";
import type { PartName } from "../parts/host-parts.ts";
import { inChildProcess } from "../parts/part-process.ts";
import type { StartPart } from "../parts/supervised-part.ts";
import type { PartSettings } from "./part-context.ts";
import { inThisProcess, type PartOrder } from "./parts.ts";

const FROZEN_SECONDS = 60;
/** The ledger sync can block its process while it writes an index. */
const FROZEN_CHAIN_SECONDS = 600;

/** Returns a function that starts a part. The report server, which has little work, and the users of an embedded database run in this process. */
export function launchPart(
  name: PartName,
  settings: PartSettings,
  logger: Logger,
  embedded?: RecoveryDatabase,
): StartPart {
  const isHere = name === "report" || (embedded !== undefined && (name === "ingest" || name === "view"));
  return isHere
    ? inThisProcess(name, settings, { logger, isOwnProcess: false, embedded })
    : forkPart(name, settings, logger);
}

function forkPart(name: PartName, settings: PartSettings, logger: Logger): StartPart {
  const inherited = {
    execArgv: process.execArgv.filter((flag) => !flag.startsWith("--inspect")),
    env: process.env,
  };
  const order: PartOrder = { version: VERSION, name, settings };
  return inChildProcess({
    ...(name === "chain" ? withNodeMemorySettings(inherited) : inherited),
    command: [process.argv[1] ?? "", "fog", "part", name, logFilterOf(logger)],
    settings: order,
    frozenSeconds: name === "chain" ? FROZEN_CHAIN_SECONDS : FROZEN_SECONDS,
    logger,
  });
}
