import type { IncomingMessage } from "node:http";
import { text } from "node:stream/consumers";
import { type Client, ConnectError } from "@connectrpc/connect";
import { type AccountKey, addressOfPrintable, publicAddressToApi } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { grpcTransport, PeriodicTask, startHttpPages } from "@mobilecoin-ts/service";
import type { MobilecoindAPI, UnspentTxOut } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { type Command, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { IgnoredOption } from "../../../options/ignored-option.ts";
import { required } from "../../../options/service-options.ts";
import { addGatewayOptions, type GatewayOptions } from "../../../reference/gateway-options.ts";
import { readAccount } from "../../../reference/key-directory.ts";
import { numberOptions, runServer } from "../../../server/server-options.ts";
import { normalizeApiKey } from "../../../terminal/secret-text.ts";
import { printLine } from "../../../terminal/terminal.ts";

/** The number of outputs per split transaction, not counting change. */
const SPLIT = 15;
const MAX_BODY = 16 * 1024;

interface FaucetOptions extends GatewayOptions {
  readonly keyfile: string;
  readonly amountFactor: number;
  readonly targetQueueDepth: number;
  readonly workerPollPeriodMs: number;
  readonly activate?: boolean;
}

/** Adds `mobilecoind-dev-faucet`, which pays any requester from a mobilecoind account. */
export function addDevFaucetCommand(program: Command, { terminal }: CommandContext): void {
  const number = numberOptions(1);
  addGatewayOptions(program.command("mobilecoind-dev-faucet"))
    .description("run an HTTP faucet that pays any requester from a mobilecoind account (test networks only)")
    .addOption(required("--keyfile <file>", "key file of the account to pay from", "MC_KEYFILE"))
    .addOption(
      number("--amount-factor <n>", "payout size, as a multiple of the minimum fee", "MC_AMOUNT_FACTOR", 20),
    )
    .addOption(
      number(
        "--target-queue-depth <n>",
        "number of outputs to keep ready for each token",
        "MC_TARGET_QUEUE_DEPTH",
        100_000,
      ),
    )
    .addOption(
      number(
        "--worker-poll-period-ms <ms>",
        "milliseconds between checks of the output queue",
        "MC_WORKER_POLL_PERIOD_MS",
        100,
      ),
    )
    .addOption(
      new Option("--activate", "prepare outputs at startup instead of on the first request").env(
        "MC_ACTIVATE",
      ),
    )
    .addOption(
      new IgnoredOption("--peer <uri...>", "load generation with /slam is not supported").env("MC_PEER"),
    )
    .addHelpText("after", "\nIf mobilecoind has an API key, set MC_API_KEY to it.\n")
    .action(async (options: FaucetOptions) => {
      const { createKeyedClient } = await import("@mobilecoin-ts/wallet-service/internal");
      const apiKey = normalizeApiKey(process.env.MC_API_KEY, "MC_API_KEY");
      const { listenHost: host, listenPort: port } = options;
      await runServer({
        logName: "mc_mobilecoind_dev_faucet",
        name: "mobilecoind dev faucet",
        id: `${host}:${port}`,
        options,
        config: {},
        async start({ keep, logger }) {
          const client = createKeyedClient(keep(grpcTransport(options.mobilecoindUri)), apiKey);
          const faucet = await Faucet.open(client, readAccount(options.keyfile), options);
          keep(
            new PeriodicTask(() => faucet.work(), {
              name: "faucet output queue",
              intervalMs: options.workerPollPeriodMs,
              logger,
            }),
          );
          const respond = async (work: () => Promise<object>) => {
            const body = await work().catch((error: unknown) => ({
              success: false,
              err_str: error instanceof ConnectError ? error.rawMessage : reasonOf(error),
            }));
            return { status: 200, type: "application/json", body: JSON.stringify(body) };
          };
          const { url } = keep(
            await startHttpPages({
              ...{ host, port, logger },
              pages: {
                "POST /": (request) => respond(() => faucet.pay(request)),
                "GET /status": () => respond(() => faucet.status()),
                "POST /slam": () =>
                  respond(async () => ({
                    success: false,
                    err_str: "this faucet does not support load generation",
                  })),
              },
              onFailure: () => ({
                status: 500,
                type: "text/plain",
                body: "Internal faucet error. See the faucet's log for details.\n",
              }),
            }),
          );
          printLine(terminal, `Faucet at ${url}; fund it at ${faucet.address} (Ctrl-C to stop)`);
          return undefined;
        },
      });
    });
}

class Faucet {
  readonly address: string;
  readonly #client: Client<typeof MobilecoindAPI>;
  readonly #account: Pick<FaucetOptions, "targetQueueDepth">;
  readonly #monitorId: Uint8Array;
  readonly #receiver: ReturnType<typeof publicAddressToApi>;
  /** The minimum fees, by token id. */
  readonly #fees: ReadonlyMap<bigint, bigint>;
  readonly #amounts: ReadonlyMap<bigint, bigint>;
  /**
   * The outputs that are worth exactly the payout amount, keyed by token id. The keys of outputs that have already been
   * used are tracked in `#usedKeys`.
   */
  readonly #ready = new Map<bigint, UnspentTxOut[]>();
  readonly #usedKeys = new Set<string>();
  #isActive: boolean;

  private constructor(
    client: Client<typeof MobilecoindAPI>,
    account: { readonly monitorId: Uint8Array; readonly address: string; readonly key: AccountKey },
    fees: ReadonlyMap<bigint, bigint>,
    options: FaucetOptions,
  ) {
    this.#client = client;
    this.#account = options;
    this.#monitorId = account.monitorId;
    this.address = account.address;
    this.#receiver = publicAddressToApi(account.key.defaultSubaddress);
    this.#fees = fees;
    this.#amounts = new Map([...fees].map(([tokenId, fee]) => [tokenId, fee * BigInt(options.amountFactor)]));
    this.#isActive = options.activate === true;
  }

  static async open(
    client: Client<typeof MobilecoindAPI>,
    key: AccountKey,
    options: FaucetOptions,
  ): Promise<Faucet> {
    const scalar = (data: Uint8Array) => ({ data });
    const { monitorId } = await client.addMonitor({
      accountKey: {
        viewPrivateKey: scalar(key.viewPrivateKey.toBytes()),
        spendPrivateKey: scalar(key.spendPrivateKey.toBytes()),
      },
      numSubaddresses: 2n,
      name: "faucet",
    });
    const { b58Code: address } = await client.getPublicAddress({ monitorId });
    const { lastBlockInfo } = await client.getNetworkStatus({});
    const fees = new Map(
      Object.entries(lastBlockInfo?.minimumFees ?? {}).map(([id, fee]) => [BigInt(id), fee]),
    );
    return new Faucet(client, { monitorId, address, key }, fees, options);
  }

  /** Refreshes the queue of ready outputs, and splits a large output if the queue is too short. */
  async work(): Promise<void> {
    if (!this.#isActive) return;
    for (const [tokenId, amount] of this.#amounts) {
      const { outputList } = await this.#client.getUnspentTxOutList({ monitorId: this.#monitorId, tokenId });
      const free = outputList.filter((output) => !this.#usedKeys.has(keyOf(output)));
      const ready = free.filter(({ value }) => value === amount);
      this.#ready.set(tokenId, ready);
      const large = free.find(({ value }) => value > 2n * amount);
      if (ready.length >= this.#account.targetQueueDepth || large === undefined) continue;
      const possible = (large.value - (this.#fees.get(tokenId) ?? 0n)) / amount;
      const count = possible < BigInt(SPLIT) ? Number(possible) : SPLIT;
      const outlay = { receiver: this.#receiver, value: amount };
      await this.#submit([large], tokenId, Array(count).fill(outlay));
    }
  }

  async pay(request: IncomingMessage): Promise<object> {
    this.#isActive = true;
    const body = await text(request.setEncoding("utf8"));
    const payload: { readonly b58_address?: unknown; readonly token_id?: unknown } = JSON.parse(
      body.slice(0, MAX_BODY),
    );
    const address = addressOfPrintable(String(payload.b58_address));
    if (address === undefined)
      throw new Error(`b58 address '${payload.b58_address}' is not a public address`);
    const tokenId = BigInt(String(payload.token_id ?? 0));
    const output = this.#ready.get(tokenId)?.pop();
    if (output === undefined)
      throw new Error(`no output of token ${tokenId} is ready yet: retry in a few seconds`);
    const value = output.value - (this.#fees.get(tokenId) ?? 0n);
    const receipts = await this.#submit([output], tokenId, [
      { receiver: publicAddressToApi(address), value },
    ]);
    return {
      success: true,
      receiver_tx_receipt_list: receipts.map((receipt) => ({
        tx_public_key: bytesToHex(receipt.txPublicKey?.data ?? new Uint8Array(0)),
        tx_out_hash: bytesToHex(receipt.txOutHash),
        tombstone: Number(receipt.tombstone),
        confirmation_number: bytesToHex(receipt.confirmationNumber),
      })),
    };
  }

  async status(): Promise<object> {
    const balances = await Promise.all(
      [...this.#amounts.keys()].map(async (tokenId) => {
        const { balance } = await this.#client.getBalance({ monitorId: this.#monitorId, tokenId });
        return [tokenId, balance] as const;
      }),
    );
    const toRecord = (entries: Iterable<readonly [bigint, bigint | number]>) =>
      Object.fromEntries(Array.from(entries, ([tokenId, value]) => [`${tokenId}`, `${value}`]));
    return {
      success: true,
      b58_address: this.address,
      faucet_payout_amounts: toRecord(this.#amounts),
      balances: toRecord(balances),
      queue_depths: toRecord([...this.#ready].map(([tokenId, outputs]) => [tokenId, outputs.length])),
    };
  }

  async #submit(
    inputList: readonly UnspentTxOut[],
    tokenId: bigint,
    outlayList: readonly {
      readonly receiver: ReturnType<typeof publicAddressToApi>;
      readonly value: bigint;
    }[],
  ) {
    for (const input of inputList) this.#usedKeys.add(keyOf(input));
    const fee = this.#fees.get(tokenId) ?? 0n;
    const { txProposal } = await this.#client.generateTx({
      ...{ senderMonitorId: this.#monitorId, inputList: [...inputList], tokenId, fee },
      outlayList: outlayList.map((outlay) => ({ ...outlay })),
    });
    if (txProposal === undefined) throw new Error("mobilecoind did not return a transaction");
    return (await this.#client.submitTx({ txProposal })).receiverTxReceiptList;
  }
}

function keyOf({ txOut }: UnspentTxOut): string {
  return bytesToHex(txOut?.publicKey?.data ?? new Uint8Array(0));
}
