import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { rejectRepeatedOptions } from "../../../options/option-guards.ts";
import { maxFeeOption, yesOption } from "../../../options/payment-options.ts";
import { examples } from "../../../options/shared-options.ts";
import { addWalletOptions } from "../../../options/wallet-options.ts";
import type { CancelOptions } from "./cancel-payment.ts";

const EXIT_STATUS = `
Exit status:
  0  the payment is cancelled
  3  too late: the payment was made
  4  the payment may still complete
  1  any other error`;

/** Adds `mobilecoin cancel`. */
export function addCancelCommand(program: Command, context: CommandContext): void {
  const cancel = addWalletOptions(program.command("cancel"))
    .description("stop a payment that is not confirmed yet, then cancel it for one fee if it was sent")
    .requiredOption("--from <account>", "account that sent the payment")
    .requiredOption("--idempotency-key <key>", "the payment's key, which send and payout print")
    .addOption(maxFeeOption())
    .addOption(yesOption())
    .addHelpText("after", EXIT_STATUS)
    .addHelpText("after", examples("mobilecoin cancel --from alice --idempotency-key invoice-1042"))
    .action(async (options: CancelOptions) =>
      (await import("./cancel-payment.ts")).cancelPayment(context, options),
    );
  rejectRepeatedOptions(cancel);
}
