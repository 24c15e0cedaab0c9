import { type Command, InvalidArgumentError } from "commander";
import { collectList } from "../../../options/environment.ts";
import { parseWholeNumber } from "../../../options/shared-options.ts";
import { printLine, printTable, type Terminal } from "../../../terminal/terminal.ts";
import { addServiceCall, callService, type RunningServiceOptions } from "./service-client.ts";

interface NewKeyOptions extends RunningServiceOptions {
  readonly scopes: readonly string[];
  readonly callsPerMinute?: number;
  readonly dailyLimit?: Readonly<Record<string, string>>;
  readonly maxFee?: Readonly<Record<string, string>>;
  readonly approvalAbove?: Readonly<Record<string, string>>;
  readonly allow?: readonly string[];
}

interface Key {
  readonly id: string;
  readonly name: string;
  readonly scopes: readonly string[];
  readonly revoked_at?: number;
}

const RESTRICTED_KEY_HELP = `
A key with --daily-limit, --max-fee, --approval-above or --allow is restricted. Daily limits apply per UTC day, and include fees.
With --daily-limit, the key can spend nothing in other tokens. With --approval-above, every payment in another token needs
approval. Without --max-fee, a restricted key pays at most ten times the network's minimum fee.

A restricted key cannot export spend keys or gift codes, remove accounts, create or change API keys, manage monitors, build
swaps, supply or discard key images, send change to an untracked subaddress, or submit transactions that were built elsewhere.
`;

/** Adds the commands that manage the API keys of a running service. */
export function addWalletServiceKeyCommands(service: Command, terminal: Terminal): void {
  const add = (name: string, description: string) => addServiceCall(service, name, description, "manage");
  add("keys", "list the API keys of a running service").action(async (options: RunningServiceOptions) => {
    const { keys } = await callService<{ readonly keys: readonly Key[] }>(options, "GET keys");
    printTable(terminal, [
      ["id", "name", "scopes", ""],
      ...keys.map((key) => [
        key.id,
        key.name,
        key.scopes.join(","),
        key.revoked_at === undefined ? "" : "revoked",
      ]),
    ]);
  });
  add("new-key", "create an API key and print it; it is shown only once")
    .argument("<name>", "name of the key's owner")
    .requiredOption(
      "--scopes <list>",
      "permissions: invoices, read, build, submit, export, approve, manage",
      collectList(),
    )
    .option(
      "--calls-per-minute <n>",
      "rate limit for the key, in calls per minute",
      parseWholeNumber(1, 999_999),
    )
    .option(
      "--daily-limit <token:value...>",
      "daily spending limit per token, in smallest units (for example, 0:5000000000000)",
      valueOfToken,
    )
    .option(
      "--max-fee <token:value...>",
      "maximum fee per transaction, in smallest units (for example, 0:4000000000)",
      valueOfToken,
    )
    .option(
      "--approval-above <token:value...>",
      "require approval from another key for payments above this amount",
      valueOfToken,
    )
    .option("--allow <address...>", "addresses that the key may pay (default: any)", collectList())
    .addHelpText("after", RESTRICTED_KEY_HELP)
    .action(async (name: string, options: NewKeyOptions) => {
      const { secret } = await callService<{ readonly secret: string }>(options, "POST keys", {
        name,
        scopes: options.scopes,
        calls_per_minute: options.callsPerMinute,
        daily_limits: options.dailyLimit,
        max_fees: options.maxFee,
        approval_above: options.approvalAbove,
        allowed_addresses: options.allow,
      });
      printLine(terminal, secret);
    });
  add("revoke-key", "permanently revoke an API key")
    .argument("<id>", "key id, as listed by the keys command")
    .action(async (id: string, options: RunningServiceOptions) => {
      await callService(options, "POST keys/revoke", { id });
    });
}

function valueOfToken(text: string, before: Readonly<Record<string, string>> = {}): Record<string, string> {
  const [, token, value] = /^(\d{1,20}):(\d{1,20})$/.exec(text) ?? [];
  if (token !== undefined && value !== undefined) return { ...before, [token]: value };
  throw new InvalidArgumentError("Expected a token id and a value, such as 0:5000000000000.");
}
