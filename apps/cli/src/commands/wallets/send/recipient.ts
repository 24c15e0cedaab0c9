import { AccountError, type Printable, type PublicAddress, readPrintable } from "@mobilecoin-ts/account";
import { UserError } from "@mobilecoin-ts/operations";
import { INTERRUPTED } from "../../../core/interruptible.ts";
import type { Terminal } from "../../../terminal/terminal.ts";
import type { AccountStore } from "../../../wallet/account-store.ts";
import { requireRestorable, warnIfMissedAfterRestore } from "../../../wallet/subaddress-limit.ts";
import { STANDARD_SUBADDRESSES } from "../../../wallet/subaddress-store.ts";

/** A payment recipient. If it was parsed from a payment request, it includes the request's details. */
export interface Recipient {
  readonly address: PublicAddress;
  /** The code or link of a payment request. */
  readonly code?: string;
  /** The requested amount in the token's smallest unit, or undefined if no amount was requested. */
  readonly amount: bigint | undefined;
  readonly tokenId: bigint | undefined;
}

/**
 * Parses a recipient. Accepts a local account name, `account/subaddress` (where the subaddress is a name or an index),
 * an address code, a payment request code, or a `mob:` URI for either kind of code. It records a local account's
 * subaddress if that account would not search it otherwise.
 *
 * @throws UserError if the text is not a payable recipient, or names a subaddress that a restore would miss.
 */
export async function readRecipient(
  text: string,
  store: AccountStore,
  terminal: Terminal,
): Promise<Recipient> {
  const [, name = "", subaddress] = /^([^/]*)(?:\/(.+))?$/.exec(text.trim()) ?? [];
  if (store.names().includes(name)) {
    store.requireOnNetwork(name);
    const index = subaddress === undefined ? undefined : store.subaddressesOf(name).find(subaddress);
    const account = await store.open(name).catch((cause: unknown) => {
      if (cause instanceof UserError && cause.exitCode === INTERRUPTED) throw cause;
      throw new UserError(`cannot verify the address of the recipient "${name}"`, {
        cause,
        advice:
          "check that account's key file and passphrase, or pass an address code to --to; this command sent nothing",
      });
    });
    if (index !== undefined && index >= STANDARD_SUBADDRESSES.to) {
      requireRestorable(store, account, index);
      store.subaddressesOf(name).note(index);
      warnIfMissedAfterRestore(account, index, terminal);
    }
    const { key } = account;
    return {
      address: index === undefined ? key.defaultSubaddress : key.subaddress(index),
      amount: undefined,
      tokenId: undefined,
    };
  }
  const content = readCode(text, store);
  if (content.kind === "publicAddress") {
    return { address: content.address, amount: undefined, tokenId: undefined };
  }
  if (content.kind === "paymentRequest") {
    const { address, value, tokenId } = content.request;
    return {
      address,
      code: text,
      amount: value === 0n ? undefined : value,
      // Token 0 is also the encoding of no token, so it is binding only together with an amount.
      tokenId: value === 0n && tokenId === 0n ? undefined : tokenId,
    };
  }
  throw new UserError(`the code is a ${content.kind}, which cannot be paid`, {
    advice: "pass an account name, an address code, a payment request code or a mob: URI",
  });
}

function readCode(text: string, store: AccountStore): Printable {
  try {
    return readPrintable(text);
  } catch (cause) {
    if (!(cause instanceof AccountError)) throw cause;
    throw new UserError("the recipient is neither a local account nor a valid code", {
      cause,
      advice: `available accounts: ${store.names().join(", ")}. If you copied a code, check that it is complete.`,
    });
  }
}
