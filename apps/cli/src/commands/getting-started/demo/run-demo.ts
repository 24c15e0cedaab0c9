import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Devnet } from "@mobilecoin-ts/devnet";
import { UserError } from "@mobilecoin-ts/operations";
import { showAttacks } from "./attacks.ts";
import { introduceCast } from "./cast.ts";
import { showClosingBalance } from "./closing-balance.ts";
import { showFogPayment } from "./fog-payment.ts";
import { milliseconds, Narrator, timed } from "./narrator.ts";
import { showViews } from "./payment-views.ts";
import { showPayments } from "./payments.ts";
import { verifyRealBlocks } from "./real-blocks.ts";

export interface DemoOptions {
  /** The archive files of real blocks to verify, in chain order. */
  readonly archives: readonly string[];
  readonly print: (line: string) => void;
}

/**
 * Runs the narrated demo unattended. Every printed value is computed during the run.
 *
 * @throws UserError if any check fails.
 */
export async function runDemo(options: DemoOptions): Promise<void> {
  const narrator = new Narrator(options.print);
  const { ms } = await timed(async () => {
    try {
      if (options.archives.length > 0) await verifyRealBlocks(narrator, options.archives);
      await playOnTemporaryNetwork(narrator);
    } catch (cause) {
      if (cause instanceof UserError) throw cause;
      throw new UserError("the demo failed", { cause });
    }
  });
  options.print("");
  options.print(`All checks passed in ${milliseconds(ms)}.`);
}

async function playOnTemporaryNetwork(narrator: Narrator): Promise<void> {
  const directory = await mkdtemp(join(tmpdir(), "mobilecoin-demo-"));
  try {
    // The heading comes first, because the network takes a few seconds to start.
    narrator.step("A local network and its accounts");
    await using devnet = await Devnet.start(directory, { fog: true, anyPorts: true });
    await using wallets = new AsyncDisposableStack();
    const cast = await introduceCast(narrator, devnet, wallets);
    await showFogPayment(narrator, devnet, cast);
    const paid = await showPayments(narrator, devnet, cast);
    showViews(narrator, devnet, cast, paid);
    await showAttacks(narrator, devnet, cast);
    await showClosingBalance(narrator, devnet, cast);
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}
