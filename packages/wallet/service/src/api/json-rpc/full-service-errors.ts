import type { CodedError, ErrorData } from "@mobilecoin-ts/runtime";
import { wouldMislead } from "../../engine/payments/error-outcome.ts";

/** An error in full-service's format. full-service clients match on these strings, so they are part of the API. */
export interface FullServiceError {
  /** `data.server_error`: the Rust error variant. */
  readonly serverError: string;
  /** The start of `data.details`. */
  readonly details: string;
}

/** Returns the error for a variant that has a string argument. The argument is repeated in the error's details. */
export function variant(name: string, label: string, argument: ErrorData[string] = ""): FullServiceError {
  return { serverError: `${name}(${JSON.stringify(`${argument}`)})`, details: `${label}: ${argument}` };
}

/** Returns an error that full-service reports as a plain string. */
export function plainText(details: string): FullServiceError {
  return { serverError: JSON.stringify(details), details };
}

const wrapper =
  (name: string, label: string) =>
  ({ serverError, details }: FullServiceError): FullServiceError => ({
    serverError: `${name}(${serverError})`,
    details: `${label}: ${details}`,
  });

const database = wrapper("Database", "Error interacting with the database");
const builder = wrapper("TransactionBuilder", "Error building transaction");
const walletDb = wrapper("WalletDb", "Wallet DB Error");

const hardwareWallet = (name: string, detail = ""): FullServiceError => ({
  serverError: `HardwareWalletService(${name}${detail})`,
  details: `Error with the HardwareWalletService: ${name}`,
});

const NOT_IN_LEDGER = {
  serverError: "LedgerDB(Record not found)",
  details: "Error with LedgerDB: Record not found",
};

export const VIEW_ONLY = database({
  serverError: "AccountKeyNotAvailableForViewOnlyAccount",
  details: "Account key is not available for a view only account",
});

/** The error of a full-service instance that has no `--wallet-db`. */
export const WALLET_DISABLED = database({
  serverError: "WalletFunctionsDisabled",
  details: "Wallet functions are currently disabled",
});

const GIFT_PENDING = {
  serverError: "GiftCodeNotYetAvailable",
  details: "Cannot claim a gift code which has not yet landed in the ledger",
};

const FRAGMENTED: FullServiceError = {
  serverError: "InsufficientFundsFragmentedTxos",
  details: "Txos are too fragmented to construct a transaction with MAX_INPUTS.\nPlease combine txos.",
};

function insufficientFunds({ tokenId, available, fee, required }: ErrorData): FullServiceError {
  if (typeof available !== "bigint" || typeof fee !== "bigint")
    return variant("InsufficientFunds", "Insufficient Funds");
  if (available === 0n) {
    return {
      serverError: `NoSpendableTxos("${tokenId}")`,
      details: `No unspent Txos of token id ${tokenId} in wallet`,
    };
  }
  if (typeof required === "bigint" && available >= required) return FRAGMENTED;
  const spendable = available - fee;
  return variant(
    "InsufficientFundsUnderMaxSpendable",
    "Insufficient funds from Txos under max_spendable_value",
    `Max spendable value in wallet: ${spendable > 0n ? spendable : 0n}, but target value: ${required}`,
  );
}

/**
 * Returns full-service's equivalent of an error, or undefined if there is no equivalent. The result never quotes
 * recovery phrases or gift codes.
 */
export function fullServiceErrorOf(error: CodedError<string>): FullServiceError | undefined {
  const { code, data, message } = error;
  // Clients pay again if they see a rejection or a lack of funds, but this payment may still be made.
  if (wouldMislead(error)) return { serverError: "SdkError(OutcomeUnknown)", details: message };
  switch (code) {
    case "AccountExists":
      return database(variant("AccountAlreadyExists", "Account already exists", data.id));
    case "AccountNotFound":
      return database(variant("AccountNotFound", "Account Not Found", data.id));
    case "AddressNotFound":
      return database(variant("AssignedSubaddressNotFound", "AssignedSubaddress Not Found", data.id));
    case "TransactionLogNotFound":
      return database(variant("TransactionLogNotFound", "TransactionLog Not Found", data.id));
    case "TxoNotFound":
      return data.searched === "ledger"
        ? NOT_IN_LEDGER
        : database(variant("TxoNotFound", "Txo Not Found", data.id));
    case "BlockNotFound":
      return NOT_IN_LEDGER;
    case "ViewOnly":
      return VIEW_ONLY;
    case "DeviceNotConnected":
      return hardwareWallet("NoHardwareWalletsFound");
    case "DeviceWrongAccount":
      return hardwareWallet("CredentialMismatch");
    case "DeviceRejected":
      return hardwareWallet("LedgerMob", "(UserDenied)");
    case "DeviceLocked":
    case "DeviceWrongApp":
    case "DeviceUnsupported":
    case "DeviceFailed":
      return hardwareWallet("LedgerMob", `(${code})`);
    case "InvalidMnemonic":
      return variant("InvalidMnemonic", "Invalid BIP39 english mnemonic");
    case "B58":
    case "ChecksumMismatch":
    case "InsufficientBytes":
    case "Deserialization":
      return { serverError: `PrintableWrapper(${code})`, details: "Printable Wrapper" };
    case "InsufficientFunds":
      return builder(walletDb(insufficientFunds(data)));
    case "WouldNeedDefragmentation":
      return builder(walletDb(FRAGMENTED));
    case "SpendSubaddressRequired":
      return builder(
        variant(
          "NullSubaddress",
          "Subaddress is required for spending on this account",
          "This account requires subaddresses be specified when spending. Please provide a subaddress to spend from.",
        ),
      );
    case "NotEnoughMixins":
      return builder({
        serverError: "InsufficientTxOuts",
        details: "Insufficient TxOuts to construct transaction",
      });
    case "FogKeyUnavailable":
      return builder(variant("FogPubkeyResolver", "Error generating FogPubkeyResolver"));
    case "Rejected":
      return { serverError: `Retry(TransactionValidation(${data.result}))`, details: "RetryError" };
    case "NodeUnavailable":
      return message.includes("offline mode")
        ? { serverError: "Offline", details: "Cannot complete this action in offline mode." }
        : undefined;
    case "GiftCodeNotFound":
      return { serverError: 'Database(GiftCode(GiftCodeNotFound("")))', details: "Gift code not found" };
    case "GiftUnavailable":
      return data.state === "pending"
        ? GIFT_PENDING
        : {
            serverError: "GiftCodeClaimed",
            details: "Cannot claim a gift code that has already been claimed",
          };
    default:
      return undefined;
  }
}
