import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { AccountKey } from "@mobilecoin-ts/account";
import type { LedgerConnection } from "@mobilecoin-ts/sdk/files";
import { createLogger, type Logger } from "@mobilecoin-ts/service";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { interruptible } from "../../../core/interruptible.ts";
import { networkOption, trustedNetwork } from "../../../network/trusted-network.ts";
import { collectList, logOption } from "../../../options/environment.ts";
import { IgnoredOption } from "../../../options/ignored-option.ts";
import { maxFeeOption } from "../../../options/payment-options.ts";
import { required } from "../../../options/service-options.ts";
import { parseBlockIndex } from "../../../options/shared-options.ts";
import { readAccounts } from "../../../reference/key-directory.ts";
import { numberOptions } from "../../../server/server-options.ts";
import { printLine } from "../../../terminal/terminal.ts";

const VIEW_KEY_SCAN_NOTE = "outputs are found by view key scanning, regardless of their position";

interface DistributionOptions {
  readonly sampleDataDir: string;
  readonly numTxToSend: number;
  readonly tombstoneBlock: bigint;
  readonly numSeedTransactionsPerDestinationAccount: number;
  readonly maxThreads: number;
  readonly addTxDelayMs: number;
  readonly fogKeysSubdir: string;
  readonly peer: readonly string[];
  readonly maxFee?: string;
  readonly dryRun?: boolean;
  readonly network?: string;
  readonly log: string;
}

/** Adds `fog-distribution`, which transfers the funds of a sample ledger to Fog accounts. */
export function addFogDistributionCommand(program: Command, { terminal }: CommandContext): void {
  const number = numberOptions(0);
  const idle = (name: string, variable: string, defaultValue: string, reason: string) =>
    new IgnoredOption(`--${name} <n>`, reason).env(variable).default(defaultValue);
  program
    .command("fog-distribution")
    .description(
      "transfer all funds from the accounts of a sample ledger to Fog accounts, one output at a time",
    )
    .addOption(
      required(
        "--sample-data-dir <folder>",
        "directory that contains keys/, ledger/ and the recipients' keys",
        "MC_SAMPLE_DATA_DIR",
      ),
    )
    .addOption(
      new Option("--num-tx-to-send <n>", "number of outputs to transfer from each account, or -1 for all")
        .env("MC_NUM_TX_TO_SEND")
        .default(-1)
        .argParser(parseCount),
    )
    .addOption(idle("ring-size", "MC_RING_SIZE", "11", "the network requires a ring size of 11"))
    .addOption(
      new Option("--tombstone-block <n>", "number of blocks until a payment expires")
        .env("MC_TOMBSTONE_BLOCK")
        .default(50n, "50")
        .argParser(parseBlockIndex),
    )
    .addOption(idle("num-inputs", "MC_NUM_INPUTS", "1", "each output is transferred separately"))
    .addOption(idle("start-offset", "MC_START_OFFSET", "0", VIEW_KEY_SCAN_NOTE))
    .addOption(
      idle(
        "num-transactions-per-source-account",
        "MC_NUM_TRANSACTIONS_PER_SOURCE_ACCOUNT",
        "0",
        VIEW_KEY_SCAN_NOTE,
      ),
    )
    .addOption(
      number(
        "--num-seed-transactions-per-destination-account <n>",
        "number of payments that each recipient gets before parallel sending starts",
        "MC_NUM_SEED_TRANSACTIONS_PER_DESTINATION_ACCOUNT",
        0,
      ),
    )
    .addOption(number("--max-threads <n>", "number of accounts that send concurrently", "MC_MAX_THREADS", 32))
    .addOption(
      number("--add-tx-delay-ms <ms>", "delay before each payment, in milliseconds", "MC_ADD_TX_DELAY_MS", 0),
    )
    .addOption(
      new Option("--fog-keys-subdir <name>", "subdirectory with the recipients' keys")
        .env("MC_FOG_KEYS_SUBDIR")
        .default("fog_keys"),
    )
    .addOption(
      new Option("--peer <uri...>", "consensus nodes; may be repeated")
        .env("MC_PEER")
        .argParser(collectList())
        .default([], "none"),
    )
    .option("--dry-run", "count the outputs to transfer without sending anything")
    .addOption(maxFeeOption())
    .addOption(networkOption())
    .addOption(logOption())
    .action(async (options: DistributionOptions) => {
      const { connectLedger } = await import("@mobilecoin-ts/sdk/files");
      const payers = readAccounts(join(options.sampleDataDir, "keys"));
      const payees = readAccounts(join(options.sampleDataDir, options.fogKeysSubdir));
      const network = await trustedNetwork({ ...options, chainId: "" });
      await using ledger = connectLedger(join(options.sampleDataDir, "ledger"), network);
      const logger = createLogger({ name: "mc_fog_distribution", level: options.log });
      const work = new Distribution(options, ledger, payees, logger);
      const paid = await interruptible("submitted payments are not reverted", (signal) =>
        work.run(payers, signal),
      );
      printLine(
        terminal,
        options.dryRun === true ? `${paid} outputs can be transferred.` : `${paid} payments submitted.`,
      );
    });
}

class Distribution {
  readonly #options: DistributionOptions;
  readonly #ledger: LedgerConnection;
  readonly #payees: readonly AccountKey[];
  readonly #log: Logger;
  #count = 0;

  constructor(
    options: DistributionOptions,
    ledger: LedgerConnection,
    payees: readonly AccountKey[],
    log: Logger,
  ) {
    this.#options = options;
    this.#ledger = ledger;
    this.#payees = payees;
    this.#log = log;
  }

  /** Sends the payments and returns how many were sent. */
  async run(payers: readonly AccountKey[], signal: AbortSignal): Promise<number> {
    const remaining = [...payers];
    const seeds = this.#payees.length * this.#options.numSeedTransactionsPerDestinationAccount;
    const payAll = async () => {
      for (let payer = remaining.shift(); payer !== undefined; payer = remaining.shift())
        await this.#transferOutputs(payer, signal);
    };
    while (this.#count < seeds && remaining.length > 0)
      await this.#transferOutputs(remaining.shift()!, signal);
    await Promise.all(Array.from({ length: Math.max(1, this.#options.maxThreads) }, payAll));
    return this.#count;
  }

  async #transferOutputs(account: AccountKey, signal: AbortSignal): Promise<void> {
    const { createIdempotencyKey, memoryStore, openWallet, parseTokenAmount } = await import(
      "@mobilecoin-ts/sdk"
    );
    const { requireAllowedFee } = await import("../../../wallet/fee-limit.ts");
    const { numTxToSend, tombstoneBlock: tombstoneDistance, addTxDelayMs, dryRun, maxFee } = this.#options;
    await using wallet = await openWallet({
      network: this.#ledger,
      account,
      tombstoneDistance,
      store: memoryStore(),
    });
    const outputs = (await wallet.sync({ signal })).outputs.filter(({ spentIn }) => spentIn === undefined);
    const { minimumFees } = await this.#ledger.networkState();
    for (const { txOut, amount } of outputs.slice(0, numTxToSend < 0 ? undefined : numTxToSend)) {
      const payee = this.#payees[this.#count++ % this.#payees.length]!;
      if (dryRun === true) continue;
      await sleep(addTxDelayMs, undefined, { signal });
      const { value, tokenId } = amount;
      const fee = minimumFees.get(tokenId) ?? 0n;
      const limit = maxFee === undefined ? undefined : parseTokenAmount(maxFee, tokenId);
      requireAllowedFee({ value: fee, tokenId }, limit, undefined);
      await wallet.pay(
        { to: payee.defaultSubaddress, amount: value - fee, tokenId },
        { idempotencyKey: createIdempotencyKey(), fee, inputs: [txOut.publicKey], signal },
      );
      this.#log.info({ payment: this.#count, tokenId: `${tokenId}` }, "submitted a payment");
    }
  }
}

function parseCount(text: string): number {
  if (!/^(-1|\d{1,9})$/.test(text)) throw new InvalidArgumentError("Expected a whole number, or -1 for all.");
  return Number(text);
}
