import { type Command, InvalidArgumentError, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { rejectRepeatedOptions } from "../../../options/option-guards.ts";
import { maxFeeOption, parseToken, yesOption } from "../../../options/payment-options.ts";
import { examples } from "../../../options/shared-options.ts";
import { addWalletOptions } from "../../../options/wallet-options.ts";
import type { SendOptions } from "./send-payment.ts";

const SEND_HELP = `
Outside a devnet, the command shows the payment and asks for confirmation, and never pays a higher fee than it
showed. That fee includes the merges that the payment needs if the funds are spread over too many outputs. Once
you confirm, the command also resubmits the account's other pending payments.

If --to names an encrypted account, the command needs its passphrase too, which detects an edited address.

Retries:
  Repeat the command with the same key. It resumes a pending payment, and exits with status 0 if the key is
  already paid. It sends nothing and exits with status 1 if the key was cancelled, or was used with another
  recipient, amount or token.

Repeated payments:
  The command warns if a payment to the same address has an unknown outcome, if an equal one is less than ten
  minutes old or was interrupted in the last seven days, or if the account has already paid the request in --to.
  Your answer at the prompt approves the payments that the warnings name, and no later one.

  With --yes, or on a devnet without a terminal, a command without a key exits with status 1 instead. It still
  pays if the other payment has another amount, unless both are for a request that states an amount. With a
  key that you chose, the command warns and pays. A key that this data directory generated counts as none.

  These checks cannot see another machine's pending payments, or the blocks that --since skips.

The whole balance:
  With --all, the command waits for pending payments, and merges outputs if one transaction cannot spend them
  all. It rejects the key of a payment that was made without --all. A retry keeps the amount that you confirmed,
  even if more funds have arrived. If the wallet's store was lost, a retry may exit with status 1 instead of
  reporting the payment, but it does not pay again.

JSON output:
  outcome           paid, unknown (it may still complete), or unpaid (a command with its key can still pay)
  idempotencyKey    the key with which to repeat the command
  alreadyPaid       whether an earlier command made the payment; fee and txHash are absent if its store was lost
  mayBeIncomplete   with --all, true if the account may have funds that the command has not found
  earlierPaymentId  after a rejected repeat, the key with which this command would resume the earlier payment

A failed payment prints only its outcome and key. An error before the wallet has synced prints no JSON, and
says nothing about earlier commands with the same key.`;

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
      'amount, such as 12.5 or "2.5 eUSD"; optional if the payment request includes one',
    )
    .addOption(new Option("--all", "send the token's whole balance, minus fees").conflicts("amount"))
    .option("--reserve <decimal>", "with --all, the amount that stays in the account after all fees")
    .option(
      "--token <token>",
      "token symbol or id; with the id of a token other than MOB or eUSD, amounts without a symbol count its smallest unit (default: the token of the payment request or of --amount, or MOB)",
      parseToken,
    )
    .option(
      "--idempotency-key <key>",
      "pay at most once for this key, even if the command is repeated (default: a new random key)",
      parseIdempotencyKey,
    )
    .option(
      "--no-wait",
      "return once the node accepts the payment, which can still fail; repeat the command with its key to confirm it",
    )
    .addOption(maxFeeOption())
    .addOption(yesOption())
    .addHelpText("after", SEND_HELP)
    .addHelpText(
      "after",
      examples(
        "mobilecoin send --from devnet-0 --to alice --amount 12.5",
        "mobilecoin send --from alice --to mob:///b58/<code> --amount 1",
        "mobilecoin send --from alice --to bob --amount 3 --idempotency-key invoice-1042 # a key from your records, because a retry must repeat it",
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
