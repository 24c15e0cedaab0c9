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

/** What finds the outputs of an account, and cannot spend them. As secret as its balance and history are. */
export interface ViewKeys {
  /** 32 bytes. */
  readonly viewPrivate: Uint8Array;
  /** 32 bytes. */
  readonly spendPublic: Uint8Array;
  /** The account's address, where that names a Fog, which then finds the change of payments too. */
  readonly address?: PublicAddress;
  /** The first block that can hold anything of the account, where that is known: none before it is read. */
  readonly firstBlock?: bigint;
}

/** View keys whose parts that may be absent are always named. */
interface KeyParts extends Pick<ViewKeys, "viewPrivate" | "spendPublic"> {
  readonly address: PublicAddress | undefined;
  readonly firstBlock: bigint | undefined;
}

/** A block's index as full-service writes it. */
const blockIndex: Shape<bigint> = mapped(
  text,
  (digits) => {
    if (!/^\d{1,19}$/.test(digits)) throw refuseValue("is no block's index");
    return BigInt(digits);
  },
  String,
);

const addressCode: Shape<PublicAddress> = mapped(
  text,
  (code) => {
    const content = readPrintable(code);
    if (content.kind !== "publicAddress") throw refuseValue("is no address");
    return content.address;
  },
  (address) => encodePrintable({ kind: "publicAddress", address }),
);

/** As offline signers write them, with the address that only wallets with the spend key know where the account has Fog. */
const signerKeys: Shape<KeyParts> = struct<KeyParts>({
  viewPrivate: ["view_private", hexBytes(32)],
  spendPublic: ["spend_public", hexBytes(32)],
  address: ["address", optional(addressCode)],
  firstBlock: ["first_block_index", optional(blockIndex)],
});

/** A key as a message of one field: a tag and a length come before its 32 bytes. */
const keyMessage: Shape<Uint8Array> = mapped(
  hexBytes(34),
  (bytes) => bytes.subarray(2),
  (key) => new Uint8Array([0x0a, 0x20, ...key]),
);

/** As full-service takes them. */
const importedKeys: Shape<KeyParts> = struct<KeyParts>({
  viewPrivate: ["view_private_key", keyMessage],
  spendPublic: ["spend_public_key", keyMessage],
  address: ["address", optional(addressCode)],
  firstBlock: ["first_block_index", optional(blockIndex)],
});

/** Where the keys are in full-service's requests to import an account, and in its answers to who asks for such a request. */
const WRAPPINGS = ["result", "json_rpc_request", "params"];

const viewKeysFile: Shape<KeyParts> = {
  read(value) {
    let keys = mapOf(value);
    for (const name of WRAPPINGS) {
      const inner = keys.get(name);
      if (inner !== undefined) keys = at(name, () => mapOf(inner));
    }
    return (keys.has("view_private_key") ? importedKeys : signerKeys).read(keys);
  },
  write: signerKeys.write,
};

/**
 * Reads the view keys of an account from a file: one of `mobilecoin signer get-account` or of full-service's signer, or the request by
 * which full-service imports a view-only account.
 *
 * @throws AccountError `Json`, which names the place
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
    // The cause may quote a key.
    throw new AccountError("Json", `the view keys cannot be read: ${error.message}`);
  }
}

/** Writes them for `parseViewKeys`, and for who takes the files of offline signers. */
export function formatViewKeys({ viewPrivate, spendPublic, address, firstBlock }: ViewKeys): string {
  const keys = mapOf(signerKeys.write({ viewPrivate, spendPublic, address, firstBlock }));
  return formatJson(new Map([...keys, ["account_index", 0]]));
}

/** @throws AccountError `Key` for keys that are none, and for an address that is not the account's */
export function viewAccountKeyOf({ viewPrivate, spendPublic, address }: ViewKeys): ViewAccountKey {
  let keys: ViewAccountKey;
  try {
    keys = new ViewAccountKey(Scalar.fromBytes(viewPrivate), Point.decode(spendPublic));
  } catch (cause) {
    if (!(cause instanceof CurveError)) throw cause;
    throw new AccountError("Key", "these are no view keys of an account", { cause });
  }
  if (address === undefined) return keys;
  if (!equalBytes(address.spendPublicKey, keys.defaultSubaddress.spendPublicKey)) {
    throw new AccountError("Key", "the address is not that of the account with these view keys");
  }
  return new FogViewAccountKey(keys, address);
}
