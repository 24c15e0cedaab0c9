import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { examples } from "../../../options/shared-options.ts";
import { addBlockSourceOptions, openBlockSource } from "../../../server/block-source-options.ts";
import { EXAMPLE_ENCLAVE_FLAGS } from "../../../server/enclave-options.ts";
import {
  addMapOptions,
  addOutputCapacityOption,
  type LedgerOptions,
  LOG_NAME,
  type MapOptions,
  readOutputCapacity,
  storeSettings,
} from "../../../server/fog-ledger-options.ts";
import { addRouterOrStoreOptions, runRouterOrStore } from "../../../server/shard-server.ts";

/** Adds `mobilecoin fog-ledger`, which runs all Fog ledger services in one process (07 sections 2.8 to 2.10). */
export function addFogLedgerCommand(program: Command, { terminal }: CommandContext): void {
  const command = program
    .command("fog-ledger")
    .description(
      "run the Fog ledger services in one process: key image checks, outputs, membership proofs and blocks for wallets",
    );
  addRouterOrStoreOptions(addMapOptions(addBlockSourceOptions(command)), "fogLedger");
  addOutputCapacityOption(command)
    .addHelpText(
      "after",
      examples(
        "mobilecoin fog-ledger --chain-id local --client-responder-id localhost:3228 \\\n" +
          `      --client-listen-uri insecure-fog-ledger://0.0.0.0:3228/ --ledger-db ledger \\\n` +
          `      --oblivious-outputs 65536 ${EXAMPLE_ENCLAVE_FLAGS}`,
      ),
    )
    .action((options: LedgerOptions & MapOptions) => {
      const obliviousOutputs = readOutputCapacity(options);
      return runRouterOrStore({
        logName: LOG_NAME,
        name: "Fog Ledger",
        program: "ledger_router",
        options,
        terminal,
        start: async (server, parts) => {
          const { startFogLedger } = await import("@mobilecoin-ts/fog-ledger");
          return startFogLedger({
            ...server,
            ...storeSettings(options),
            obliviousOutputs,
            provider: parts.keep(await openBlockSource(options, parts)),
          });
        },
      });
    });
}
