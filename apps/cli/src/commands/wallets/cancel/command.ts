import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { rejectRepeatedOptions } from "../../../options/option-guards.ts";
import { maxFeeOption, yesOption } from "../../../options/payment-options.ts";
import { examples } from "../../../options/shared-options.ts";
import { addWalletOptions } from "../../../options/wallet-options.ts";
import type { CancelOptions } from "./cancel-payment.ts";

const CANCEL_HELP = `
Run it on the machine that sent the payment. Outside a devnet, it asks before each of its two steps:
  1. It stops the payment. This is free, and needs neither the network nor a Ledger device.
  2. It sends a conflicting transaction, and waits until the ledger contains one of the two. It also resubmits
     the account's other pending payments, because it may need their change.

If the second step does not finish, the payment stays stopped and may still complete, so repeat the command.
A payment that was never sent is discarded for free, and its key can still pay. That includes a send --all
that is still merging, although the merges that it has sent cannot be cancelled.

Exit status:
  0  the payment is cancelled or discarded (outcome "unpaid")
  3  too late: the payment was made (outcome "paid")
  4  the payment may still complete, or this machine has no payment with the key (outcome "unknown")
  1  any other error; do not assume that the payment is cancelled

JSON output:
  outcome            unpaid, paid or unknown
  isCancelled        whether the ledger contains the cancellation, so that the key can never pay
  isCancelRequested  whether the payment is stopped and not paid`;

/** Adds `mobilecoin cancel`. */
export function addCancelCommand(program: Command, context: CommandContext): void {
  const cancel = addWalletOptions(program.command("cancel"))
    .description("stop a payment that is not confirmed yet, then cancel it for one fee if it was sent")
    .requiredOption("--from <account>", "account that sent the payment")
    .requiredOption("--idempotency-key <key>", "the payment's key, which send and payout print")
    .addOption(maxFeeOption())
    .addOption(yesOption())
    .addHelpText("after", CANCEL_HELP)
    .addHelpText("after", examples("mobilecoin cancel --from alice --idempotency-key invoice-1042"))
    .action(async (options: CancelOptions) =>
      (await import("./cancel-payment.ts")).cancelPayment(context, options),
    );
  rejectRepeatedOptions(cancel);
}
