/** Records a wallet service whose client sent two payments without idempotency keys, and received neither result. */
import { rejects } from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { encodePrintable } from "@mobilecoin-ts/account";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { startWalletService } from "@mobilecoin-ts/wallet-service";
import { z } from "zod";
import { readUntil, ServiceClient } from "./clients.ts";
import { ACCOUNTS, MOB } from "./ledger-scenarios.ts";
import { blocksSchema, readBlocks } from "./ledger-vectors.ts";

export const UNREPORTED_ARCHIVE = "unreported-payments.tar";
/** The service's directory in the archive. */
export const UNREPORTED_SERVICE = "unreported";
export const UNREPORTED_EXPECTED = "unreported-expected.json";

/** The time that the service gets to notice a closed connection, or to store what a response has named. */
const SETTLE_MS = 1000;

const paymentSchema = z.object({ request: z.looseObject({}), logId: z.string() });

export const unreportedSchema = z.object({
  blocks: blocksSchema,
  /** When the service stopped, in milliseconds since the Unix epoch. Both payments had landed a few seconds earlier. */
  stoppedAt: z.number(),
  /** A payment that no response has named. */
  unnamed: paymentSchema,
  /** A payment that the rejection of its repeat has named. */
  named: paymentSchema,
});

/** Starts the service whose directory is in `parent`. */
export function startUnreportedService(parent: string, network: MemoryLedger) {
  const folder = join(parent, UNREPORTED_SERVICE);
  return startWalletService({
    folder,
    network,
    passphrase: "released",
    scryptCostLog2: 4,
    port: 0,
    noApiKey: true,
  });
}

/** Writes the service's directory and its description into `parent`. The account has enough funds to repeat both payments. */
export async function recordUnreportedPayments(parent: string): Promise<void> {
  const ledger = new MemoryLedger();
  ledger.fund(ACCOUNTS.ben.defaultSubaddress, Array<bigint>(30).fill(1n));
  ledger.fund(ACCOUNTS.payer.defaultSubaddress, Array<bigint>(4).fill(10n * MOB));
  await using service = await startUnreportedService(parent, ledger);
  const account = await service.engine.importAccount({ accountKey: ACCOUNTS.payer });
  await readUntil(async () => service.engine.syncStatus.isSynced, Boolean);
  const client = new ServiceClient(service.url);
  const propose = ledger.propose.bind(ledger);
  const address = encodePrintable({ kind: "publicAddress", address: ACCOUNTS.ann.defaultSubaddress });

  async function abandonPayment(value: bigint): Promise<z.infer<typeof paymentSchema>> {
    const connection = new AbortController();
    ledger.propose = async (tx) => {
      connection.abort();
      await sleep(SETTLE_MS);
      return propose(tx);
    };
    const request = {
      account_id: account.id,
      recipient_public_address: address,
      amount: { value: String(value), token_id: "0" },
      payment_request_id: "7",
      comment: String(value),
    };
    const body = { jsonrpc: "2.0", id: 1, method: "build_and_submit_transaction", params: request };
    await rejects(
      fetch(`${service.url}/wallet/v2`, {
        method: "POST",
        headers: { "content-type": "application/json" },
        body: JSON.stringify(body),
        signal: connection.signal,
      }),
    );

    const logSchema = z.object({ id: z.string(), status: z.string(), comment: z.string() });
    const logsSchema = z.object({ transaction_log_map: z.record(z.string(), logSchema) });
    const findLogId = async () => {
      const logs = await client.call("get_transaction_logs", { account_id: account.id }, logsSchema);
      return Object.values(logs.transaction_log_map).find(
        ({ status, comment }) => status === "succeeded" && comment === request.comment,
      )?.id;
    };
    return paymentSchema.parse({ request, logId: await readUntil(findLogId, Boolean) });
  }

  const unnamed = await abandonPayment(MOB);
  const named = await abandonPayment(2n * MOB);
  await rejects(client.pay(named.request), /RepeatedPayment/);
  await sleep(SETTLE_MS);
  await service.close();

  const expected = { blocks: await readBlocks(ledger, 0), stoppedAt: Date.now(), unnamed, named };
  writeFileSync(join(parent, UNREPORTED_EXPECTED), JSON.stringify(expected));
}
