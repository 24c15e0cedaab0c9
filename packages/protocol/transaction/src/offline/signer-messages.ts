import {
  DocumentError,
  formatJson,
  hexBytes,
  list,
  mapOf,
  optional,
  type ParseOptions,
  readJson,
  refuseValue,
  type Shape,
  struct,
  text,
  u32,
} from "@mobilecoin-ts/documents";
import type { TxOutSummaryUnblindingData } from "../builder/unblinding-data.ts";
import { TransactionError } from "../error.ts";
import type { InputRing, OutputSecret } from "../tx/input-ring.ts";
import type { Tx, TxPrefix } from "../tx/tx.ts";
import { u64Text } from "./signer-schemas.ts";
import { inputRingJson, outputSecretJson, txJson, txPrefixJson, unblindingDataJson } from "./tx-json.ts";

/** An account's mnemonic, which never leaves the offline machine (02 section 2.20). */
export interface SignerSecrets {
  readonly mnemonic: string;
}

/** The keys that a view-only wallet needs to find an account's outputs. */
export interface AccountInfo {
  /** The 32-byte view private key. */
  readonly viewPrivate: Uint8Array;
  /** The 32-byte spend public key. */
  readonly spendPublic: Uint8Array;
  /** The index of the account derived from the mnemonic. */
  readonly accountIndex: number;
}

/** An output whose key image a view-only wallet needs in order to detect when it is spent. */
export interface UnsyncedTxo {
  readonly subaddress: bigint;
  /** The output's 32-byte public key. */
  readonly txOutPublicKey: Uint8Array;
}

/** An output's public key and its key image, 32 bytes each. */
export interface SyncedTxo {
  readonly txOutPublicKey: Uint8Array;
  readonly keyImage: Uint8Array;
}

export interface TxoSyncRequest {
  /** A 32-byte id chosen by the wallet. The signer copies it to the response. */
  readonly accountId: Uint8Array;
  /**
   * The `signerAccountId` of the account's default address without Fog, which a signer can derive from its keys alone.
   * If it is set, the signer of any other account rejects the request. Other implementations ignore it.
   */
  readonly signerAccountId?: Uint8Array | undefined;
  readonly txos: readonly UnsyncedTxo[];
}

export interface TxoSyncResponse {
  readonly accountId: Uint8Array;
  /** The signer's own account id, if it could not verify the request. The wallet of any other account rejects it. */
  readonly signerAccountId?: Uint8Array | undefined;
  readonly txos: readonly SyncedTxo[];
}

/**
 * The output data in a request: either the full unblinding data needed for a report or, from older wallets, only the
 * secrets needed to sign.
 */
export type OutputDisclosure =
  | { readonly kind: "unblindingData"; readonly outputs: readonly TxOutSummaryUnblindingData[] }
  | { readonly kind: "secrets"; readonly outputs: readonly OutputSecret[] };

export interface TxSignRequest {
  readonly accountId: Uint8Array;
  readonly txPrefix: TxPrefix;
  /** One ring per input, in prefix order. */
  readonly rings: readonly InputRing[];
  /** The data for each output, in prefix order. */
  readonly disclosure: OutputDisclosure;
  readonly blockVersion: number;
}

export interface TxSignResponse {
  readonly accountId: Uint8Array;
  /** The signed transaction, with an empty fee map digest. */
  readonly tx: Tx;
  /** The real input of each ring. */
  readonly txos: readonly SyncedTxo[];
}

/**
 * Returns whether this runtime can read and write the numbers in signer files without losing precision. Always true.
 */
export function losslessJsonAvailable(): boolean {
  return true;
}

/** The parser and formatter for one of the offline signer's file types. */
export interface SignerFile<T> {
  /**
   * Parses a file. Throws `InvalidJson` or `InvalidField` (area `offlineSigner`) with the line and column. `name`
   * identifies the file in error messages.
   */
  parse(text: string, options?: Pick<ParseOptions, "name">): T;
  format(value: T): string;
}

function file<T>(shape: Shape<T>): SignerFile<T> {
  return {
    parse(text, options) {
      try {
        return readJson(text, shape, options);
      } catch (error) {
        if (!(error instanceof DocumentError)) throw error;
        const { field } = error.place;
        const code = error.code === "InvalidField" ? "InvalidField" : "InvalidJson";
        // Drop the cause, because it may quote the invalid value, which could be a secret.
        throw new TransactionError(
          "offlineSigner",
          code,
          error.message,
          field === undefined ? {} : { data: { field } },
        );
      }
    },
    format: (value) => formatJson(shape.write(value)),
  };
}

/** Returns a file type that omits absent fields, because the reference's files do not have them. */
function syncFile<T>({ read, write }: Shape<T>): SignerFile<T> {
  return file({
    read,
    write: (value) => new Map([...mapOf(write(value))].filter(([, one]) => one !== null)),
  });
}

const syncedTxoJson: Shape<SyncedTxo> = struct<SyncedTxo>({
  txOutPublicKey: ["tx_out_public_key", hexBytes(32)],
  keyImage: ["key_image", hexBytes(32)],
});

export const signerSecretsFile: SignerFile<SignerSecrets> = file(
  struct<SignerSecrets>({ mnemonic: ["mnemonic", text] }),
);

export const accountInfoFile: SignerFile<AccountInfo> = file(
  struct<AccountInfo>({
    viewPrivate: ["view_private", hexBytes(32)],
    spendPublic: ["spend_public", hexBytes(32)],
    accountIndex: ["account_index", u32],
  }),
);

export const txoSyncRequestFile: SignerFile<TxoSyncRequest> = syncFile(
  struct<TxoSyncRequest>({
    accountId: ["account_id", hexBytes(32)],
    signerAccountId: ["signer_account_id", optional(hexBytes(32))],
    txos: [
      "txos",
      list(
        struct<UnsyncedTxo>({
          subaddress: ["subaddress", u64Text],
          txOutPublicKey: ["tx_out_public_key", hexBytes(32)],
        }),
      ),
    ],
  }),
);

export const txoSyncResponseFile: SignerFile<TxoSyncResponse> = syncFile(
  struct<TxoSyncResponse>({
    accountId: ["account_id", hexBytes(32)],
    signerAccountId: ["signer_account_id", optional(hexBytes(32))],
    txos: ["txos", list(syncedTxoJson)],
  }),
);

/** The JSON layout of a request, in which the disclosure is one of two top-level fields. */
interface FlatTxSignRequest extends Omit<TxSignRequest, "disclosure"> {
  readonly outputSecrets: readonly OutputSecret[] | undefined;
  readonly unblindingData: readonly TxOutSummaryUnblindingData[] | undefined;
}

const flatRequestJson = struct<FlatTxSignRequest>({
  accountId: ["account_id", hexBytes(32)],
  txPrefix: ["tx_prefix", txPrefixJson],
  rings: ["rings", list(inputRingJson)],
  outputSecrets: ["output_secrets", optional(list(outputSecretJson))],
  unblindingData: ["tx_out_unblinding_data", optional(list(unblindingDataJson))],
  blockVersion: ["block_version", u32],
});

export const txSignRequestFile: SignerFile<TxSignRequest> = file({
  read(value) {
    const { outputSecrets, unblindingData, ...rest } = flatRequestJson.read(value);
    if (outputSecrets !== undefined && unblindingData === undefined) {
      return { ...rest, disclosure: { kind: "secrets", outputs: outputSecrets } };
    }
    if (unblindingData !== undefined && outputSecrets === undefined) {
      return { ...rest, disclosure: { kind: "unblindingData", outputs: unblindingData } };
    }
    throw refuseValue("must have exactly one of output_secrets and tx_out_unblinding_data");
  },
  write({ disclosure, ...rest }) {
    const flat = flatRequestJson.write({
      ...rest,
      outputSecrets: disclosure.kind === "secrets" ? disclosure.outputs : undefined,
      unblindingData: disclosure.kind === "unblindingData" ? disclosure.outputs : undefined,
    });
    // Omit the unused field.
    return new Map([...mapOf(flat)].filter(([, value]) => value !== null));
  },
});

export const txSignResponseFile: SignerFile<TxSignResponse> = file(
  struct<TxSignResponse>({
    accountId: ["account_id", hexBytes(32)],
    tx: ["tx", txJson],
    txos: ["txos", list(syncedTxoJson)],
  }),
);
