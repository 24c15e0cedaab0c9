/**
 * Offline signing: unsigned transactions, summaries for signing devices, and the offline signer and its file formats.
 */

export { authenticateMemos, type DeviceMemo, deviceMemoMac } from "../builder/device-memo.ts";
export { decodeSigningData, encodeSigningData } from "../builder/signing-data-codec.ts";
export {
  type PlannedOutput,
  type TxBlueprint,
  type TxBlueprintOutput,
  unsignedTxFromBlueprint,
} from "../builder/tx-blueprint.ts";
export { decodeTxBlueprint, encodeTxBlueprint } from "../builder/tx-blueprint-codec.ts";
export {
  MAX_REPORT_BALANCES,
  type TransactionBalance,
  type TransactionEntity,
  type TxSummaryReport,
} from "../builder/tx-summary-report.ts";
export {
  TxSummaryVerifier,
  type TxSummaryVerifierOptions,
  type VerifiedTxSummary,
  verifyTxSummary,
} from "../builder/tx-summary-verifier.ts";
export {
  type TxOutSummaryUnblindingData,
  type TxSummaryUnblindingData,
  txSummaryUnblindingData,
} from "../builder/unblinding-data.ts";
export {
  outputSecretsOf,
  type SignTxOptions,
  signTx,
  signUnsignedTx,
  type UnsignedTx,
} from "../builder/unsigned-tx.ts";
export {
  decodeUnsignedTx,
  encodeUnsignedTx,
  txSummaryUnblindingDataCodec,
} from "../builder/unsigned-tx-codec.ts";
export { LocalRingSigner, type RingSigner } from "../tx/ring-signer.ts";
export { signerAccountId } from "./account-id.ts";
export {
  createSignerSecrets,
  importSignerSecrets,
  signerAccount,
  signerAccountInfo,
  signTransaction,
  syncTxos,
  txSignResponse,
} from "./offline-signer.ts";
export { type ReviewedOutput, reportOfRequest, reviewSignRequest } from "./sign-request-review.ts";
export {
  type AccountInfo,
  accountInfoFile,
  losslessJsonAvailable,
  type OutputDisclosure,
  type SignerFile,
  type SignerSecrets,
  type SyncedTxo,
  signerSecretsFile,
  type TxoSyncRequest,
  type TxoSyncResponse,
  type TxSignRequest,
  type TxSignResponse,
  txoSyncRequestFile,
  txoSyncResponseFile,
  txSignRequestFile,
  txSignResponseFile,
  type UnsyncedTxo,
} from "./signer-messages.ts";
export { acceptSignedTx, acceptSyncedTxos, txSignRequest } from "./view-only-signing.ts";
