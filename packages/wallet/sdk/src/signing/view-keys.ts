import {
  AccountError,
  encodePrintable,
  type PublicAddress,
  readPrintable,
  ViewAccountKey,
} from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { CurveError, Point, Scalar } from "@mobilecoin-ts/curve";
import {
  at,
  DocumentError,
  formatJson,
  hexBytes,
  mapOf,
  mapped,
  optional,
  readJson,
  refuseValue,
  type Shape,
  struct,
  text,
} from "@mobilecoin-ts/documents";
import { FogViewAccountKey } from "./account-keys.ts";
import { GIFT_WARNINGS } from "./gift-warnings.ts";

/**
 * The keys that find an account's outputs but cannot spend them. They reveal its balance and history, so keep them
 * secret.
 */
export interface ViewKeys {
  /** The view private key, 32 bytes. */
  readonly viewPrivate: Uint8Array;
  /** The spend public key, 32 bytes. */
  readonly spendPublic: Uint8Array;
  /**
   * The account's address, if it uses Fog. Providing it lets Fog find the change outputs from this wallet's payments.
   */
  readonly address?: PublicAddress;
  /** The first block that can contain the account's outputs, if known. Earlier blocks are not scanned. */
  readonly firstBlock?: bigint;
}

/** A variant of `ViewKeys` in which every field is present. Optional fields may hold undefined. */
interface KeyParts extends Pick<ViewKeys, "viewPrivate" | "spendPublic"> {
  readonly address: PublicAddress | undefined;
  readonly firstBlock: bigint | undefined;
}

/** A block index in full-service's format, a decimal string. */
const blockIndex: Shape<bigint> = mapped(
  text,
  (digits) => {
    if (!/^\d{1,19}$/.test(digits)) throw refuseValue("is not a valid block index");
    return BigInt(digits);
  },
  String,
);

const addressCode: Shape<PublicAddress> = mapped(
  text,
  (code) => {
    const content = readPrintable(code);
    if (content.kind !== "publicAddress") throw refuseValue("is not an address");
    return content.address;
  },
  (address) => encodePrintable({ kind: "publicAddress", address }),
);

/**
 * The view key format that offline signers use, extended with an optional address. The address is included because only
 * a wallet with the spend key can derive a Fog address.
 */
const signerKeys: Shape<KeyParts> = struct<KeyParts>({
  viewPrivate: ["view_private", hexBytes(32)],
  spendPublic: ["spend_public", hexBytes(32)],
  address: ["address", optional(addressCode)],
  firstBlock: ["first_block_index", optional(blockIndex)],
});

/** A key encoded as a single-field protobuf message: a tag, a length and 32 bytes. */
const keyMessage: Shape<Uint8Array> = mapped(
  hexBytes(34),
  (bytes) => bytes.subarray(2),
  (key) => new Uint8Array([0x0a, 0x20, ...key]),
);

/** The format in which full-service imports view keys. */
const importedKeys: Shape<KeyParts> = struct<KeyParts>({
  viewPrivate: ["view_private_key", keyMessage],
  spendPublic: ["spend_public_key", keyMessage],
  address: ["address", optional(addressCode)],
  firstBlock: ["first_block_index", optional(blockIndex)],
});

/**
 * The JSON fields that may wrap the view keys. Full-service uses them in its import request, and in its export
 * response, which contains an import request.
 */
const WRAPPER_FIELDS = ["result", "json_rpc_request", "params"];

const viewKeysFile: Shape<KeyParts> = {
  read(value) {
    let keys = mapOf(value);
    for (const name of WRAPPER_FIELDS) {
      const inner = keys.get(name);
      if (inner !== undefined) keys = at(name, () => mapOf(inner));
    }
    return (keys.has("view_private_key") ? importedKeys : signerKeys).read(keys);
  },
  write: signerKeys.write,
};

/**
 * Parses an account's view keys.
 *
 * It accepts the output of `mobilecoin signer get-account` or of full-service's signer, and full-service's request to
 * import a view-only account.
 *
 * @param text The contents of the JSON file.
 * @returns The keys to pass to `openWallet` as `account`.
 * @throws `AccountError` if the file is malformed. Its code is `Json`, and its message has the location of the problem.
 * @example
 * ```ts
 * import { openWallet, parseViewKeys, testnet } from "@mobilecoin-ts/client";
 * import { fileStore } from "@mobilecoin-ts/client/files";
 *
 * declare const viewKeysFile: string;
 *
 * const account = parseViewKeys(viewKeysFile);
 * await using wallet = await openWallet({ network: testnet, account, store: fileStore("./wallet") });
 * ```
 */
export function parseViewKeys(text: string): ViewKeys {
  try {
    const { address, firstBlock, ...keys } = readJson(text, viewKeysFile);
    return {
      ...keys,
      ...(address === undefined ? {} : { address }),
      ...(firstBlock === undefined ? {} : { firstBlock }),
    };
  } catch (error) {
    if (!(error instanceof DocumentError)) throw error;
    // Omit the cause, because it may contain a key.
    throw new AccountError("Json", `invalid view keys file: ${error.message}`);
  }
}

/**
 * Serializes view keys in the format of offline signers, which `parseViewKeys` reads.
 *
 * @param keys The account's view keys.
 * @returns The contents of a JSON file, which reveals the account's balance and history. The keys do not show whether the
 * account has made a gift that endangers its spend key, so the file has a `warning` field about such gifts.
 * @example
 * ```ts
 * import { formatViewKeys, type OpenWallet, parseViewKeys } from "@mobilecoin-ts/client";
 *
 * declare const wallet: OpenWallet;
 *
 * const keys = parseViewKeys(wallet.viewKeysFile());
 * const file = formatViewKeys({ ...keys, firstBlock: 0n });
 * ```
 */
export function formatViewKeys(keys: ViewKeys): string {
  return formatViewKeysFile(keys, GIFT_WARNINGS.possible);
}

/** Works like `formatViewKeys`, with the given warning. */
export function formatViewKeysFile(
  { viewPrivate, spendPublic, address, firstBlock }: ViewKeys,
  warning: string,
): string {
  const keys = mapOf(signerKeys.write({ viewPrivate, spendPublic, address, firstBlock }));
  return formatJson(new Map([["warning", warning], ...keys, ["account_index", 0]]));
}

/**
 * Converts view keys to a `ViewAccountKey`.
 *
 * @throws AccountError `Key` if the keys are invalid or the address belongs to a different account.
 */
export function viewAccountKeyOf({ viewPrivate, spendPublic, address }: ViewKeys): ViewAccountKey {
  let keys: ViewAccountKey;
  try {
    keys = new ViewAccountKey(Scalar.fromBytes(viewPrivate), Point.decode(spendPublic));
  } catch (cause) {
    if (!(cause instanceof CurveError)) throw cause;
    throw new AccountError(
      "Key",
      "invalid view keys: expected a valid view private key and spend public key",
      { cause },
    );
  }
  if (address === undefined) return keys;
  if (!equalBytes(address.spendPublicKey, keys.defaultSubaddress.spendPublicKey)) {
    throw new AccountError("Key", "the address and the view keys belong to different accounts");
  }
  return new FogViewAccountKey(keys, address);
}
