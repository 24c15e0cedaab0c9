/**
 * Connects 10,000 wallets to a host's public port, over HTTP/1.1 or gRPC, and then sends a payment. Each wallet holds
 * one request for block contents on its own TLS connection, and sends the next as soon as the block arrives, without
 * verifying or scanning it. The benchmark needs an open-file limit of 20,000.
 *
 * | Result | Measurement |
 * |---|---|
 * | `held` | The requests that the port holds when memory is sampled. The other wallets are renewing theirs. |
 * | `memory` | The growth in resident memory of all the host's processes, per wallet |
 * | `last`, `spread` | The time until the last wallet's response, from the call to `pay` and from the first response |
 * | `cpu` | The host's CPU time until the last response, per wallet, including the payment and the next requests |
 * | `contents`, `bytes` | The responses that have the block's contents, and their mean size without HTTP and TLS |
 * | `payment` | The time until the payment is confirmed and its recipient has found it |
 */
import { fork } from "node:child_process";
import { setTimeout } from "node:timers/promises";
import { AccountKey } from "@mobilecoin-ts/account";
import { createIdempotencyKey, memoryStore, openWallet } from "@mobilecoin-ts/sdk";
import { readPrivateMemory, readProcessCpuMs, sum } from "../../test/testkit/runs/process-tree.ts";
import type { Figure } from "./figure.ts";
import { startFundedHost, waitForFunds } from "./host-setup.ts";
import type { Release } from "./waiting-client.ts";

/** Measures what wallets that wait at its public port cost a `fog run` host, and the time and cost of sending them a block. */
export async function waitingFigures(protocol: "http" | "grpc", wallets: number): Promise<Figure[]> {
  await using resources = new AsyncDisposableStack();
  const { site, pids, network, account } = await startFundedHost(resources);
  const readHostMemory = () => pids.map((pid) => readPrivateMemory([pid]));
  const readHostCpuMs = () => sum(pids.map((pid) => readProcessCpuMs(pid)));
  const countHeld = async () => {
    const metrics = await fetch(`http://${site.admin.host}:${site.admin.port}/metrics`);
    return Number(/^held_requests\{part="run"\} (\d+)/m.exec(await metrics.text())?.[1]);
  };

  const before = readHostMemory();
  using client = fork(new URL("./waiting-client.ts", import.meta.url), [
    site.responderId,
    protocol,
    `${wallets}`,
  ]);
  const receive = () =>
    new Promise<Release[]>((resolve, reject) => {
      client.once("message", resolve).once("exit", () => reject(new Error("the client exited")));
    });
  await receive();
  const woken = receive();
  // The failure is thrown when the result is awaited below.
  woken.catch(() => {});
  await setTimeout(1000);
  const held = await countHeld();
  // A process that frees its startup garbage must not hide the growth of another.
  const growth = sum(readHostMemory().map((bytes, i) => Math.max(bytes - before[i]!, 0)));

  await using payer = await openWallet({ account, network, store: memoryStore() });
  await using recipient = await openWallet({
    account: AccountKey.random(undefined, network.fog),
    network,
    store: memoryStore(),
  });
  await Promise.all([payer.sync(), recipient.sync()]);
  const cpuBefore = readHostCpuMs();
  const paidAt = Date.now();
  const pay = async () => {
    await (
      await payer.pay({ to: recipient.address, amount: 1n }, { idempotencyKey: createIdempotencyKey() })
    ).confirmed();
    await waitForFunds(recipient);
    return Date.now();
  };
  const [receivedAt, cpuAfter] = await Promise.all([pay(), woken.then(readHostCpuMs)]);
  const releases = await woken;
  const lastAt = releases.at(-1)!.at;
  const withContents = releases.filter(({ hasContents }) => hasContents);
  return [
    { name: `waiting.${protocol}.held`, value: held, unit: "requests" },
    { name: `waiting.${protocol}.memory`, value: growth / wallets / 1000, unit: "KB" },
    { name: `waiting.${protocol}.payment`, value: receivedAt - paidAt, unit: "ms" },
    { name: `waiting.${protocol}.spread`, value: lastAt - releases[0]!.at, unit: "ms" },
    { name: `waiting.${protocol}.last`, value: lastAt - paidAt, unit: "ms" },
    { name: `waiting.${protocol}.cpu`, value: (cpuAfter - cpuBefore) / wallets, unit: "ms" },
    { name: `waiting.${protocol}.contents`, value: withContents.length, unit: "responses" },
    {
      name: `waiting.${protocol}.bytes`,
      value: sum(releases.map(({ bytes }) => bytes)) / wallets,
      unit: "bytes",
    },
  ];
}
