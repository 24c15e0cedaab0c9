import type { Scalar } from "@mobilecoin-ts/curve";
import { AccountKey } from "./account-key.ts";
import { withToString } from "./address-text.ts";
import { compressedKeyFromApi, privateKeyFromApi, publicKeyFromApi } from "./api-key.ts";
import { AccountError } from "./error.ts";
import { MNEMONIC_ENTROPY_LENGTHS, mnemonicFromEntropy } from "./mnemonic.ts";
import type { ApiPaymentRequest, ApiTransferPayload, ApiTxOutGiftCode } from "./printable-codec.ts";
import type { PublicAddress } from "./public-address.ts";
import { type ApiPublicAddress, publicAddressFromApi, publicAddressToApi } from "./public-address-codec.ts";

/** A request for a payment to an address. */
export interface PaymentRequest {
  /** The address to pay. */
  readonly address: PublicAddress;
  /** The amount in the token's smallest unit (u64), or 0 to let the payer choose. */
  readonly value: bigint;
  /** The note for the payer, or an empty string. It is not written to the ledger. */
  readonly memo: string;
  /** The token id (u64). MOB is 0. */
  readonly tokenId: bigint;
  /** An id chosen by the recipient (u64), which the payer includes in the payment's memo. */
  readonly paymentId: bigint;
}

/** The entropy of the account that holds a transfer's funds. */
export type TransferEntropy =
  | {
      readonly kind: "rootEntropy";
      /** Legacy root entropy (32 bytes). Deprecated. */
      readonly bytes: Uint8Array;
    }
  | {
      readonly kind: "bip39Entropy";
      /** The entropy of a BIP-39 phrase. The account index is 0. */
      readonly bytes: Uint8Array;
    };

/** A transfer of a funded account: the account's secret, and the output held by its subaddress 0. */
export interface TransferPayload {
  /** The secret from which the account's keys are derived. Anyone who has it can spend the funds. */
  readonly entropy: TransferEntropy;
  /** The output's public key (32 bytes). It is not validated as a point. */
  readonly txOutPublicKey: Uint8Array;
  /** The sender's note, or an empty string. It is part of the code, and is not stored in the ledger. */
  readonly memo: string;
}

/**
 * A gift of a single output. It contains everything needed to spend the output, and reveals nothing else about the
 * sender's account.
 */
export interface TxOutGiftCode {
  /** The index of the output in the ledger (u64). */
  readonly globalIndex: bigint;
  /** The key that spends this output and no other. */
  readonly onetimePrivateKey: Scalar;
  /** The output's shared secret: the 32-byte encoding of a point. */
  readonly sharedSecret: Uint8Array;
}

const NO_BYTES = new Uint8Array(0);

const NO_ADDRESS: ApiPublicAddress = {
  viewPublicKey: undefined,
  spendPublicKey: undefined,
  fogReportUrl: "",
  fogReportId: "",
  fogAuthoritySig: NO_BYTES,
};

/** Returns the account key in a transfer payload. Throws `TransferPayloadEntropy`. */
export function transferPayloadAccountKey({ entropy }: TransferPayload): AccountKey {
  checkEntropy(entropy);
  return entropy.kind === "rootEntropy"
    ? AccountKey.fromRootEntropy(entropy.bytes)
    : AccountKey.fromMnemonic(mnemonicFromEntropy(entropy.bytes));
}

export function paymentRequestFromApi(message: ApiPaymentRequest): PaymentRequest {
  return {
    address: withToString(publicAddressFromApi(message.publicAddress ?? NO_ADDRESS)),
    value: message.value,
    memo: message.memo,
    tokenId: message.tokenId,
    paymentId: message.paymentId,
  };
}

export function paymentRequestToApi(request: PaymentRequest): ApiPaymentRequest {
  return {
    publicAddress: publicAddressToApi(request.address),
    value: request.value,
    memo: request.memo,
    tokenId: request.tokenId,
    paymentId: request.paymentId,
  };
}

export function transferPayloadFromApi(message: ApiTransferPayload): TransferPayload {
  const { rootEntropy, bip39Entropy } = message;
  if (rootEntropy.length > 0 && bip39Entropy.length > 0) throw badEntropy();
  const entropy: TransferEntropy =
    bip39Entropy.length > 0
      ? { kind: "bip39Entropy", bytes: bip39Entropy }
      : { kind: "rootEntropy", bytes: rootEntropy };
  checkEntropy(entropy);
  return {
    entropy,
    txOutPublicKey: compressedKeyFromApi(message.txOutPublicKey, "tx_out_public_key"),
    memo: message.memo,
  };
}

export function transferPayloadToApi({ entropy, txOutPublicKey, memo }: TransferPayload): ApiTransferPayload {
  checkEntropy(entropy);
  return {
    rootEntropy: entropy.kind === "rootEntropy" ? entropy.bytes : NO_BYTES,
    txOutPublicKey: { data: txOutPublicKey },
    memo,
    bip39Entropy: entropy.kind === "bip39Entropy" ? entropy.bytes : NO_BYTES,
  };
}

export function txOutGiftCodeFromApi(message: ApiTxOutGiftCode): TxOutGiftCode {
  return {
    globalIndex: message.globalIndex,
    onetimePrivateKey: privateKeyFromApi(message.onetimePrivateKey, "onetime_private_key"),
    sharedSecret: publicKeyFromApi(message.sharedSecret, "shared_secret"),
  };
}

export function txOutGiftCodeToApi(giftCode: TxOutGiftCode): ApiTxOutGiftCode {
  return {
    globalIndex: giftCode.globalIndex,
    onetimePrivateKey: { data: giftCode.onetimePrivateKey.toBytes() },
    sharedSecret: { data: giftCode.sharedSecret },
  };
}

function checkEntropy({ kind, bytes }: TransferEntropy): void {
  const allowed = kind === "rootEntropy" ? [32] : MNEMONIC_ENTROPY_LENGTHS;
  if (!allowed.includes(bytes.length)) throw badEntropy();
}

function badEntropy(): AccountError {
  return new AccountError(
    "TransferPayloadEntropy",
    "a transfer payload must contain either 32 bytes of root entropy or 16 to 32 bytes of BIP-39 entropy, but not both",
  );
}
