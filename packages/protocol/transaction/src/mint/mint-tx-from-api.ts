import {
  CryptoError,
  checkEd25519PublicKey,
  MAX_SIGNER_SET_DEPTH,
  type SignerSet,
} from "@mobilecoin-ts/crypto";
import type * as Api from "@mobilecoin-ts/wire/gen/external_pb";
import { type ApiBytes, apiOptional, apiPublicKeys, apiWrapped, conversionError } from "../tx/api-fields.ts";
import { ENCRYPTED_FOG_HINT_LENGTH } from "../tx-out/tx-out.ts";
import type { MintConfigTx, MintTx, ValidatedMintConfigTx } from "./mint-tx.ts";

const NO_BYTES = new Uint8Array(0);
const ED25519_SIGNATURE_LENGTH = 64;
const EMPTY_SIGNER_SET: SignerSet = { individualSigners: [], multiSigners: [], threshold: 0 };

function ed25519Public(message: ApiBytes, field: string): Uint8Array {
  const bytes = apiWrapped(message, 32, field);
  try {
    checkEd25519PublicKey(bytes);
  } catch (cause) {
    if (!(cause instanceof CryptoError)) throw cause;
    throw conversionError("ArrayCastError", field, "is not a valid Ed25519 public key", cause);
  }
  return bytes;
}

/**
 * Converts an API message to a `SignerSet`.
 *
 * @throws TransactionError in area `conversion`: `ArrayCastError`, or `Other` if the set is nested more deeply than the
 * ledger encoding allows.
 */
export function signerSetFromApi(message: Api.Ed25519SignerSet | undefined, field = "signer_set"): SignerSet {
  return signerSetAtDepth(message, field, 1);
}

function signerSetAtDepth(
  message: Api.Ed25519SignerSet | undefined,
  field: string,
  depth: number,
): SignerSet {
  if (message === undefined) return EMPTY_SIGNER_SET;
  if (depth > MAX_SIGNER_SET_DEPTH) throw conversionError("Other", "signer_set", "is nested too deeply");
  return {
    individualSigners: message.individualSigners.map((key, i) =>
      ed25519Public(key, `${field}.individual_signers[${i}]`),
    ),
    multiSigners: message.multiSigners.map((nested, i) =>
      signerSetAtDepth(nested, `${field}.multi_signers[${i}]`, depth + 1),
    ),
    threshold: message.threshold,
  };
}

function multiSig(message: Api.Ed25519MultiSig | undefined, field: string): Uint8Array[] {
  return (message?.signatures ?? []).map((signature, i) =>
    apiWrapped(signature, ED25519_SIGNATURE_LENGTH, `${field}.signatures[${i}]`),
  );
}

/**
 * Converts an API message to a `MintTx`. An empty Fog hint is treated as absent.
 *
 * @throws TransactionError `ArrayCastError` (area `conversion`).
 */
export function mintTxFromApi({ prefix, signature }: Api.MintTx): MintTx {
  const [viewPublicKey, spendPublicKey] = apiPublicKeys([
    [prefix?.viewPublicKey, "prefix.view_public_key"],
    [prefix?.spendPublicKey, "prefix.spend_public_key"],
  ]);
  return {
    prefix: {
      tokenId: prefix?.tokenId ?? 0n,
      amount: prefix?.amount ?? 0n,
      viewPublicKey,
      spendPublicKey,
      nonce: prefix?.nonce ?? NO_BYTES,
      tombstoneBlock: prefix?.tombstoneBlock ?? 0n,
      eFogHint: apiOptional(prefix?.eFogHint, ENCRYPTED_FOG_HINT_LENGTH, "prefix.e_fog_hint"),
    },
    signature: multiSig(signature, "signature"),
  };
}

/** Converts an API message to a `MintConfigTx`. Throws `ArrayCastError` or `Other` (area `conversion`). */
export function mintConfigTxFromApi(message: Api.MintConfigTx | undefined, field = ""): MintConfigTx {
  const { prefix, signature } = message ?? {};
  return {
    prefix: {
      tokenId: prefix?.tokenId ?? 0n,
      configs: (prefix?.configs ?? []).map(({ tokenId, signerSet, mintLimit }, i) => ({
        tokenId,
        signerSet: signerSetFromApi(signerSet, `${field}prefix.configs[${i}].signer_set`),
        mintLimit,
      })),
      nonce: prefix?.nonce ?? NO_BYTES,
      tombstoneBlock: prefix?.tombstoneBlock ?? 0n,
      totalMintLimit: prefix?.totalMintLimit ?? 0n,
    },
    signature: multiSig(signature, `${field}signature`),
  };
}

/** Converts an API message to a `ValidatedMintConfigTx`. Throws `ArrayCastError` or `Other` (area `conversion`). */
export function validatedMintConfigTxFromApi(message: Api.ValidatedMintConfigTx): ValidatedMintConfigTx {
  return {
    mintConfigTx: mintConfigTxFromApi(message.mintConfigTx, "mint_config_tx."),
    signerSet: signerSetFromApi(message.signerSet),
  };
}
