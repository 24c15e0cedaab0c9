import { setTimeout as sleep } from "node:timers/promises";
import type { AccountKey } from "@mobilecoin-ts/account";
import { UserError } from "@mobilecoin-ts/operations";
import { readSignerIdentity } from "@mobilecoin-ts/operations/trust";
import type { connectNetwork, OpenWallet } from "@mobilecoin-ts/sdk";
import { type Logger, type MetricsRegistry, OpMetrics } from "@mobilecoin-ts/service";
import type { Tx } from "@mobilecoin-ts/transaction";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { type Command, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { networkOption, trustedNetwork } from "../../../network/trusted-network.ts";
import { collectList, logOption } from "../../../options/environment.ts";
import { IgnoredOption } from "../../../options/ignored-option.ts";
import { maxFeeOption } from "../../../options/payment-options.ts";
import { required, uriOf } from "../../../options/service-options.ts";
import { parseBlockIndex, parseSeconds } from "../../../options/shared-options.ts";
import { readAccounts } from "../../../reference/key-directory.ts";
import { adminOption, numberOptions, runServer } from "../../../server/server-options.ts";
import { printLine } from "../../../terminal/terminal.ts";

interface TestOptions {
  readonly chainId: string;
  readonly adminListenUri?: ServiceUri;
  readonly continuous?: boolean;
  readonly measureAfterDeadline?: boolean;
  readonly keyDir: string;
  readonly numClients: number;
  readonly consensus: readonly string[];
  readonly fogLedger: ServiceUri;
  readonly fogView: ServiceUri;
  readonly consensusWait: number;
  readonly balancePollingWait: number;
  readonly ledgerSyncWait: number;
  readonly numTransactions: number;
  readonly transferPeriod: number;
  readonly transferAmount: bigint;
  readonly consensusEnclaveCss?: string;
  readonly ingestEnclaveCss?: string;
  readonly ledgerEnclaveCss?: string;
  readonly viewEnclaveCss?: string;
  /** False if `--no-memos` is passed. */
  readonly memos: boolean;
  readonly tokenIds: readonly string[];
  readonly maxFee?: string;
  readonly network?: string;
  readonly log: string;
}

/**
 * Adds `test_client`, which tests a Fog network by sending a payment from each account in a list to the next account.
 */
export function addFogTestClientCommand(program: Command, { terminal }: CommandContext): void {
  const number = numberOptions(0);
  const seconds = (flags: string, description: string, variable: string, defaultValue: number) =>
    new Option(flags, description).env(variable).default(defaultValue).argParser(parseSeconds);
  const css = (name: string, variable: string) =>
    new Option(
      `--${name}-enclave-css <file>`,
      "SIGSTRUCT of the enclave to trust (default: determined by --network)",
    ).env(variable);
  program
    .command("fog-test-client")
    .description("send payments between Fog accounts, and fail unless each one arrives in time")
    .addOption(required("--chain-id <id>", "chain id of the network", "MC_CHAIN_ID"))
    .addOption(adminOption())
    .addOption(new Option("--continuous", "run until stopped, even after failures").env("MC_CONTINUOUS"))
    .addOption(
      new Option("--measure-after-deadline", "keep waiting for payments that miss the deadline").env(
        "MC_MEASURE_AFTER_DEADLINE",
      ),
    )
    .addOption(required("--key-dir <folder>", "directory with the accounts' key files", "MC_KEY_DIR"))
    .addOption(
      number("--num-clients <n>", "number of accounts to use, starting with the first", "MC_NUM_CLIENTS", 6),
    )
    .addOption(
      required("--consensus <uri...>", "consensus nodes; may be repeated", "MC_CONSENSUS").argParser(
        collectList(),
      ),
    )
    .addOption(required("--fog-ledger <uri>", "Fog ledger", "MC_FOG_LEDGER").argParser(uriOf("fogLedger")))
    .addOption(required("--fog-view <uri>", "Fog view", "MC_FOG_VIEW").argParser(uriOf("fogView")))
    .addOption(
      seconds("--consensus-wait <s>", "deadline for each payment, in seconds", "MC_CONSENSUS_WAIT", 5),
    )
    .addOption(
      number(
        "--balance-polling-wait <ms>",
        "milliseconds between balance checks",
        "MC_BALANCE_POLLING_WAIT",
        990,
      ),
    )
    .addOption(
      seconds(
        "--ledger-sync-wait <s>",
        "seconds to wait before resubmitting the last payment as a double-spend check",
        "MC_LEDGER_SYNC_WAIT",
        5,
      ),
    )
    .addOption(
      number(
        "--num-transactions <n>",
        "number of payments, unless --continuous is set",
        "MC_NUM_TRANSACTIONS",
        36,
      ),
    )
    .addOption(
      seconds(
        "--transfer-period <s>",
        "with --continuous: seconds between payments",
        "MC_TRANSFER_PERIOD",
        900,
      ),
    )
    .addOption(
      new Option("--transfer-amount <n>", "amount of each payment, in smallest units")
        .env("MC_TRANSFER_AMOUNT")
        .default(20n, "20")
        .argParser(parseBlockIndex),
    )
    .addOption(css("consensus", "MC_CONSENSUS_ENCLAVE_CSS"))
    .addOption(css("ingest", "MC_INGEST_ENCLAVE_CSS"))
    .addOption(css("ledger", "MC_LEDGER_ENCLAVE_CSS"))
    .addOption(css("view", "MC_VIEW_ENCLAVE_CSS"))
    .addOption(new Option("--no-memos", "pay without memos").env("MC_NO_MEMOS"))
    .addOption(
      new IgnoredOption("--grpc-retry-count <n>", "retries follow the wallet's own policy")
        .env("MC_GRPC_RETRY_COUNT")
        .default("3"),
    )
    .addOption(
      new IgnoredOption("--grpc-retry-millis <ms>", "retries follow the wallet's own policy")
        .env("MC_GRPC_RETRY_MILLIS")
        .default("20"),
    )
    .addOption(
      new Option("--token-ids <list>", "token ids to pay with, in rotation")
        .env("MC_TOKEN_IDS")
        .default(["0"], "0")
        .argParser((text: string) => text.split(",")),
    )
    .addOption(maxFeeOption())
    .addOption(networkOption())
    .addOption(logOption())
    .action(async (options: TestOptions) => {
      const { connectNetwork } = await import("@mobilecoin-ts/sdk");
      const accounts = readAccounts(options.keyDir, 2).slice(0, options.numClients);
      const network = await networkOf(options);
      const ended = new AbortController();
      await runServer({
        logName: "mc_fog_test_client",
        name: "Fog Test Client",
        id: "",
        options,
        config: { chain_id: options.chainId, key_dir: options.keyDir },
        ended: ended.signal,
        async start({ keep, stop, logger, metrics, onFatal }) {
          const connection = keep(connectNetwork(network));
          const probe = new Probe(options, connection, logger, metrics);
          const running = probe
            .run(accounts, stop)
            .then(() => printLine(terminal, "All tests passed"))
            .catch((error: unknown) => {
              if (!stop.aborted) onFatal(error);
            })
            .finally(() => ended.abort());
          keep({ close: () => running });
          return undefined;
        },
      });
    });
}

async function networkOf(options: TestOptions) {
  const known = await trustedNetwork({ ...options, peer: options.consensus });
  const testOptions = {
    consensus: options.consensusEnclaveCss,
    fogIngest: options.ingestEnclaveCss,
    fogLedger: options.ledgerEnclaveCss,
    fogView: options.viewEnclaveCss,
  };
  const trusted = Object.entries(testOptions).flatMap(([enclave, file]) =>
    file === undefined ? [] : [[enclave, [readSignerIdentity(file)]]],
  );
  return {
    ...known,
    fogView: [options.fogView.href],
    fogLedger: [options.fogLedger.href],
    trust: { ...known.trust, ...Object.fromEntries(trusted) },
  };
}

type Connection = ReturnType<typeof connectNetwork>;

/** The test client's metrics. Their names match those of the reference test client. */
type ProbeMetrics = OpMetrics<{
  readonly gauge: "last_polling_successful";
  readonly counter: "tx_success_count" | "tx_failure_count";
  readonly duration: never;
}>;

class Probe {
  readonly #options: TestOptions;
  readonly #network: Connection;
  readonly #log: Logger;
  readonly #metrics: ProbeMetrics;

  constructor(options: TestOptions, network: Connection, log: Logger, metrics: MetricsRegistry) {
    this.#options = options;
    this.#network = network;
    this.#log = log;
    this.#metrics = new OpMetrics(
      metrics,
      "fog_test_client",
      "the Fog test client",
      "`last_polling_successful` is 1 if the latest test payment succeeded, otherwise 0",
    );
  }

  /** Sends the test payments. @throws UserError for the first failed payment, unless `--continuous` is set */
  async run(accounts: readonly AccountKey[], signal: AbortSignal): Promise<void> {
    const { memoryStore, openWallet } = await import("@mobilecoin-ts/sdk");
    const { continuous = false, numTransactions, transferPeriod, tokenIds } = this.#options;
    await using wallets = new AsyncDisposableStack();
    const clients: OpenWallet[] = [];
    for (const account of accounts)
      clients.push(wallets.use(await openWallet({ network: this.#network, account, store: memoryStore() })));
    let last: Tx | undefined;
    for (let i = 0; (continuous || i < numTransactions) && !signal.aborted; i++) {
      const [from, to] = [clients[i % clients.length]!, clients[(i + 1) % clients.length]!];
      try {
        last = await this.#transfer(from, to, BigInt(tokenIds[i % tokenIds.length]!), signal);
        this.#metrics.count("tx_success_count");
        this.#metrics.gauge("last_polling_successful", 1);
      } catch (error) {
        this.#metrics.count("tx_failure_count");
        this.#metrics.gauge("last_polling_successful", 0);
        if (!continuous || signal.aborted) throw error;
        this.#log.error({ err: error }, "a test payment failed");
      }
      if (continuous) await sleep(transferPeriod * 1_000, undefined, { signal }).catch(() => {});
    }
    if (last !== undefined && !continuous) await this.#checkDoubleSpend(last, signal);
  }

  async #transfer(
    from: OpenWallet,
    to: OpenWallet,
    tokenId: bigint,
    signal: AbortSignal,
  ): Promise<Tx | undefined> {
    const {
      transferAmount: value,
      consensusWait,
      balancePollingWait,
      memos,
      measureAfterDeadline,
      maxFee,
    } = this.#options;
    const before = (await to.sync({ signal })).balance(tokenId).total;
    let tx: Tx | undefined;
    const end = from.watch({
      output: () => {},
      payment: (_, built) => (tx = built !== undefined && "tx" in built ? built.tx : tx),
    });
    const deadline = AbortSignal.timeout(consensusWait * 1_000);
    const limit = measureAfterDeadline === true ? signal : AbortSignal.any([signal, deadline]);
    const { createIdempotencyKey, parseTokenAmount } = await import("@mobilecoin-ts/sdk");
    const { requireAllowedFee } = await import("../../../wallet/fee-limit.ts");
    try {
      const fee = await from.minimumFee(tokenId);
      requireAllowedFee(
        { value: fee, tokenId },
        maxFee === undefined ? undefined : parseTokenAmount(maxFee, tokenId),
        undefined,
      );
      const payment = await from.pay(
        { to: to.address, amount: value, tokenId },
        {
          idempotencyKey: createIdempotencyKey(),
          maxFee: { value: fee, tokenId },
          ...(memos ? {} : { memos: "none" }),
          signal,
        },
      );
      const block = await payment.confirmed({ signal: limit });
      while (to.blockCount <= block) {
        await to.sync({ signal: limit });
        if (to.blockCount <= block) await sleep(balancePollingWait, undefined, { signal: limit });
      }
      const received = to.snapshot.balance(tokenId).total - before;
      if (received !== value)
        throw new UserError(`expected to receive ${value} of token ${tokenId}, got ${received}`);
      this.#log.info({ block: `${block}`, late: deadline.aborted }, "a payment arrived");
      return tx;
    } catch (cause) {
      if (!deadline.aborted || signal.aborted) throw cause;
      throw new UserError(`a payment did not arrive within ${consensusWait} seconds`, { cause });
    } finally {
      end();
    }
  }

  async #checkDoubleSpend(tx: Tx, signal: AbortSignal): Promise<void> {
    await sleep(this.#options.ledgerSyncWait * 1_000, undefined, { signal });
    const { accepted } = await this.#network.propose(tx, { signal });
    if (accepted) throw new UserError("a node accepted the same payment twice");
  }
}
