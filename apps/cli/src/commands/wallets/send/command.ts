import { type Command, InvalidArgumentError, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { rejectRepeatedOptions } from "../../../options/option-guards.ts";
import { maxFeeOption, parseToken, yesOption } from "../../../options/payment-options.ts";
import { examples } from "../../../options/shared-options.ts";
import { addWalletOptions } from "../../../options/wallet-options.ts";
import type { SendOptions } from "./send-payment.ts";

/** Adds `mobilecoin send`. */
export function addSendCommand(program: Command, context: CommandContext): void {
  const send = addWalletOptions(program.command("send"))
    .description("pay an account, an address code, a payment request or a mob: URI")
    .requiredOption("--from <account>", "account to pay from")
    .requiredOption(
      "--to <recipient>",
      "account name (or account/subaddress), address code, payment request code, or mob: URI",
    )
    .option(
      "--amount <decimal>",
      "amount in MOB (or the token's unit), such as 12.5; optional if the payment request includes one",
    )
    .addOption(new Option("--all", "send the token's whole balance, minus fees").conflicts("amount"))
    .option("--reserve <decimal>", "with --all, the amount that stays in the account after all fees")
    .option(
      "--token <token>",
      "token symbol, such as eUSD, or id (default: the token of the payment request or of --amount, or MOB)",
      parseToken,
    )
    .option(
      "--idempotency-key <key>",
      "pay at most once for this key, even if the command is repeated (default: a new random key)",
      parseIdempotencyKey,
    )
    .option("--no-wait", "return once the node accepts the payment, without waiting for confirmation")
    .addOption(maxFeeOption())
    .addOption(yesOption())
    .addHelpText(
      "after",
      examples(
        "mobilecoin send --from devnet-0 --to alice --amount 12.5",
        "mobilecoin send --from alice --to mob:///b58/<code> --amount 1",
        "mobilecoin send --from alice --to bob --amount 3 --idempotency-key invoice-1042",
        "mobilecoin send --network testnet --from alice --to bob --all",
        "mobilecoin send --from shop --to vault --all --reserve 100 --idempotency-key vault-2027-01",
      ),
    )
    .action(async (options: SendOptions) =>
      (await import("./send-payment.ts")).sendPayment(context, options),
    );
  rejectRepeatedOptions(send);
}

function parseIdempotencyKey(text: string): string {
  if (text.trim() === "") throw new InvalidArgumentError("The key must not be empty.");
  return text;
}
