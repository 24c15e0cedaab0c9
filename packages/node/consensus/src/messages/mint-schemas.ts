import {
  byteArray,
  byteArrayOrString,
  list,
  optional,
  type Shape,
  struct,
  u64,
  wrapped,
} from "@mobilecoin-ts/documents";
import type {
  MintConfig,
  MintConfigTx,
  MintConfigTxPrefix,
  MintTx,
  MintTxPrefix,
} from "@mobilecoin-ts/transaction";
import { ristrettoPublicShape, signerSetShape } from "./key-schemas.ts";

const multiSigShape: Shape<readonly Uint8Array[]> = wrapped("signatures", list(byteArrayOrString(64)));

const mintConfigShape: Shape<MintConfig> = struct<MintConfig>({
  tokenId: ["token_id", u64],
  signerSet: ["signer_set", signerSetShape],
  mintLimit: ["mint_limit", u64],
});

/** The schema of a mint configuration transaction in messages (CBOR) and files (JSON). */
export const mintConfigTxShape: Shape<MintConfigTx> = struct<MintConfigTx>({
  prefix: [
    "prefix",
    struct<MintConfigTxPrefix>({
      tokenId: ["token_id", u64],
      configs: ["configs", list(mintConfigShape)],
      nonce: ["nonce", byteArray()],
      tombstoneBlock: ["tombstone_block", u64],
      totalMintLimit: ["total_mint_limit", u64],
    }),
  ],
  signature: ["signature", multiSigShape],
});

const fogHintShape: Shape<Uint8Array> = wrapped("bytes", byteArray(84));

/** The schema of a mint transaction in messages (CBOR) and files (JSON). */
export const mintTxShape: Shape<MintTx> = struct<MintTx>({
  prefix: [
    "prefix",
    struct<MintTxPrefix>({
      tokenId: ["token_id", u64],
      amount: ["amount", u64],
      viewPublicKey: ["view_public_key", ristrettoPublicShape],
      spendPublicKey: ["spend_public_key", ristrettoPublicShape],
      nonce: ["nonce", byteArray()],
      tombstoneBlock: ["tombstone_block", u64],
      eFogHint: ["e_fog_hint", optional(fogHintShape)],
    }),
  ],
  signature: ["signature", multiSigShape],
});
