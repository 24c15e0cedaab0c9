import { once } from "node:events";
import type { Snapshot } from "@mobilecoin-ts/sdk";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { networkOption, trustedNetwork } from "../../../network/trusted-network.ts";
import { required, uriOf } from "../../../options/service-options.ts";
import { readAccount } from "../../../reference/key-directory.ts";
import { printLine } from "../../../terminal/terminal.ts";

interface BalanceOptions {
  readonly chainId: string;
  readonly keyfile: string;
  readonly ledgerUri: ServiceUri;
  readonly viewUri: ServiceUri;
  readonly network?: string;
}

/** Adds `balance_check`, the client that the Fog conformance tests use to check balances. */
export function addBalanceCheckCommand(program: Command, { terminal }: CommandContext): void {
  program
    .command("balance_check")
    .description(
      'print an account\'s balance from Fog, then again for each byte on standard input; "d" prints the outputs and exits',
    )
    .addOption(required("--chain-id <id>", "chain id of the network", "MC_CHAIN_ID"))
    .addOption(required("--keyfile <file>", "the account's key file", "MC_KEYFILE"))
    .addOption(required("--ledger-uri <uri>", "Fog ledger", "MC_LEDGER_URI").argParser(uriOf("fogLedger")))
    .addOption(required("--view-uri <uri>", "Fog view", "MC_VIEW_URI").argParser(uriOf("fogView")))
    .addOption(networkOption())
    .action(async (options: BalanceOptions) => {
      const { memoryStore, openWallet } = await import("@mobilecoin-ts/sdk");
      const network = {
        ...(await trustedNetwork(options)),
        fogView: [options.viewUri.href],
        fogLedger: [options.ledgerUri.href],
      };
      await using wallet = await openWallet({
        network,
        account: readAccount(options.keyfile),
        store: memoryStore(),
      });
      for (;;) {
        const snapshot = await wallet.sync();
        printLine(terminal, describe(snapshot));
        const byte = await nextByte();
        if (byte === "d") for (const line of describeOutputs(snapshot)) terminal.err.write(`${line}\n`);
        if (byte === undefined || byte === "d") return;
      }
    });
}

/** Formats a balance as the reference implementation does, with integers at full precision. */
function describe({ balances, blockCount }: Snapshot): string {
  const entries = [...balances].map(([tokenId, { total }]) => `"${tokenId}":${total}`);
  return `{"balance":{${entries.join(",")}},"block_count":${blockCount}}`;
}

function describeOutputs({ outputs }: Snapshot): readonly string[] {
  return outputs.map(({ amount }, i) => `output ${i}: ${amount.value} of token ${amount.tokenId}`);
}

/** Reads one byte from standard input. Returns undefined at the end of input. */
async function nextByte(): Promise<string | undefined> {
  const input = process.stdin;
  for (;;) {
    const byte: Buffer | null = input.read(1);
    if (byte !== null) return byte.toString("latin1");
    if (input.readableEnded) return undefined;
    await Promise.race([once(input, "readable"), once(input, "end")]);
  }
}
