import { attestedMessageCodec } from "@mobilecoin-ts/attestation";
import {
  bytesCodec,
  CLIENT_MESSAGE,
  clientSessionCalls,
  evidenceCalls,
  nothingCodec,
  peerSessionCalls,
} from "@mobilecoin-ts/enclave/calls";
import { call, defineEnclave } from "@mobilecoin-ts/enclave/declaration";
import { formBlockRequestCodec, formedBlockCodec } from "./form-block-request.ts";
import {
  enclaveIdentityCodec,
  enclaveInitCodec,
  minimumFeeCodec,
  recipientKeysCodec,
  tokenIdCodec,
} from "./init.ts";
import { messageViewCodec, proposedByPeerCodec, txContextCodec, txsForPeerCodec } from "./tx-context.ts";
import {
  wellFormedBatchCodec,
  wellFormedOutcomesCodec,
  wellFormedRequestCodec,
  wellFormedTxCodec,
} from "./well-formed.ts";

const MIB = 1024 * 1024;

/** The size limits for a peer request: up to 100 transactions in one gRPC message. */
const FROM_PEER = { maxInput: 64 * MIB, maxOutput: 64 * MIB, isTransient: true };
/** The size limits for a batch: 100 transactions of the maximum accepted size, with their proofs. */
const BATCH = { maxInput: 160 * MIB, maxOutput: 160 * MIB, isTransient: true };
/** The size limits for a block: at most 5000 transactions of about 30 KiB each, whose proofs are mostly shared. */
const WHOLE_BLOCK = { maxInput: 256 * MIB, maxOutput: 128 * MIB, isTransient: true };

/** The declaration of the consensus enclave, which lists every call that the host can make (04 section 2.14.2). */
export const consensusEnclave = defineEnclave({
  name: "consensus",
  productId: 1,
  securityVersion: 15,
  calls: {
    ...evidenceCalls,
    ...clientSessionCalls,
    ...peerSessionCalls,

    init: call(enclaveInitCodec, enclaveIdentityCodec),
    identity: call(nothingCodec, bytesCodec),
    signer: call(nothingCodec, bytesCodec),
    feeRecipient: call(nothingCodec, recipientKeysCodec),
    mintingTrustRoot: call(nothingCodec, bytesCodec),
    minimumFee: call(tokenIdCodec, minimumFeeCodec),

    clientTxPropose: call(messageViewCodec, txContextCodec, { ...CLIENT_MESSAGE, isTransient: true }),
    peerTxPropose: call(messageViewCodec, proposedByPeerCodec, FROM_PEER),
    txsForPeer: call(txsForPeerCodec, attestedMessageCodec, FROM_PEER),

    txIsWellFormed: call(wellFormedRequestCodec, wellFormedTxCodec, CLIENT_MESSAGE),
    txsAreWellFormed: call(wellFormedBatchCodec, wellFormedOutcomesCodec, BATCH),
    formBlock: call(formBlockRequestCodec, formedBlockCodec, WHOLE_BLOCK),
  },
});
