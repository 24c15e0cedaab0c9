import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Devnet, devnetAccount, devnetFogAccount } from "@mobilecoin-ts/devnet";
import { Wallet } from "@mobilecoin-ts/sdk";
import type { Figure } from "./figure.ts";

/**
 * Measures the delay from a block reaching a node's ledger to a Fog wallet showing the new balance, over sequential
 * payments on a local network.
 */
export async function paymentFigures(payments: number): Promise<Figure[]> {
  const directory = mkdtempSync(join(tmpdir(), "fog-bench-"));
  try {
    await using devnet = await Devnet.start(directory, { fog: true });
    const payer = new Wallet({ account: devnetAccount(0), ledger: devnet.ledger });
    await using ledger = await devnet.connectFog();
    const payee = new Wallet({ account: devnetFogAccount(0, devnet.fog!.info), ledger });
    await payee.sync();
    const times: number[] = [];
    for (let i = 0; i < payments; i++) {
      const before = payee.balances().get(0n) ?? 0n;
      const payment = await payer.send({ to: payee.address, amount: 1n });
      await payment.confirmed({ pollInterval: 5 });
      const confirmed = performance.now();
      while ((payee.balances().get(0n) ?? 0n) === before) await payee.sync();
      times.push(performance.now() - confirmed);
    }
    times.sort((a, b) => a - b);
    const at = (share: number): number =>
      times[Math.min(times.length - 1, Math.floor(share * times.length))]!;
    return [
      { name: "payment.visible.median", value: at(0.5), unit: "ms" },
      { name: "payment.visible.p99", value: at(0.99), unit: "ms" },
    ];
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}
