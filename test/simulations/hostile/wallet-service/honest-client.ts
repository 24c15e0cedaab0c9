import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { createClient } from "@connectrpc/connect";
import { grpcTransport } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { MobilecoindAPI } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { WebSocket } from "ws";
import { waitUntil } from "../../../testkit/time/wait-until.ts";
import type { TargetService } from "./target-service.ts";

const PAUSE_MS = 250;
const PAYMENT_TIMEOUT_MS = 120_000;

/** Measurements of a client that uses every port of a service in the normal way. */
export interface HonestUse {
  /** The duration of each read request. */
  readonly readMs: number[];
  /** The time from each payment until its deposit arrived on the WebSocket. */
  readonly paymentMs: number[];
}

/**
 * Reads from every port and makes payments. Runs at least once, and repeats until `signal` aborts. A single WebSocket
 * connection must deliver all deposits.
 *
 * @throws Error if a request fails, or if a read takes longer than `patienceMs`
 */
export async function useHonestly(
  service: TargetService,
  use: HonestUse,
  patienceMs: number,
  signal: AbortSignal,
): Promise<void> {
  const { credentials: headers, ports } = service;
  const [payer, payee] = [await service.account("payer"), await service.account("payee")];
  using transport = grpcTransport(
    new ServiceUri("mobilecoind", `insecure-mobilecoind://127.0.0.1:${ports.grpc}/`),
  );
  const mobilecoind = createClient(MobilecoindAPI, transport);
  const reads = {
    "JSON-RPC": () => service.call("get_account_status", { account_id: payer.id }),
    "the deposit feed": () => service.json("jsonRpc", "/deposits?limit=10"),
    "the JSON gateway": () => service.json("gateway", "/ledger/local"),
    gRPC: () => mobilecoind.getLedgerInfo({}, { headers, timeoutMs: 60_000 }),
  };
  const feed = new WebSocket(`ws://127.0.0.1:${ports.jsonRpc}/deposits`, { headers });
  let deposits = "";
  feed.on("message", (data) => {
    deposits += String(data);
  });
  feed.on("error", () => feed.terminate());

  const awaitDeposit = async (text: string): Promise<void> => {
    const hasArrived = (): boolean => {
      if (deposits.includes(text)) return true;
      if (feed.readyState !== WebSocket.OPEN) throw new Error("the WebSocket was closed");
      return false;
    };
    await waitUntil("a deposit on the WebSocket", hasArrived, { timeoutMs: PAYMENT_TIMEOUT_MS });
  };
  const read = async (): Promise<void> => {
    for (const [name, request] of Object.entries(reads)) {
      const started = performance.now();
      await request();
      const elapsed = performance.now() - started;
      use.readMs.push(elapsed);
      if (elapsed > patienceMs) throw new Error(`a request to ${name} took ${Math.round(elapsed)} ms`);
    }
  };
  const pay = async (): Promise<void> => {
    const started = performance.now();
    // Each payment has a distinct value, which identifies its deposit.
    const value = `${1_000_000 + use.paymentMs.length}`;
    await service.call("build_and_submit_transaction", {
      account_id: payer.id,
      recipient_public_address: payee.main_address,
      amount: { value, token_id: "0" },
    });
    await awaitDeposit(`"value":"${value}"`);
    use.paymentMs.push(performance.now() - started);
  };
  const repeat = async (action: () => Promise<void>, pauseMs: number): Promise<void> => {
    do {
      await action();
      await sleep(pauseMs, undefined, { signal }).catch(() => undefined);
    } while (!signal.aborted);
  };
  try {
    await once(feed, "open");
    await awaitDeposit(payer.id);
    await Promise.all([repeat(read, PAUSE_MS), repeat(pay, 8 * PAUSE_MS)]);
  } finally {
    feed.terminate();
  }
}
