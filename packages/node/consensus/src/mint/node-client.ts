import { fromBinary } from "@bufbuild/protobuf";
import { EmptySchema } from "@bufbuild/protobuf/wkt";
import {
  type CallOptions,
  type Client,
  Code,
  ConnectError,
  createClient,
  type Transport,
} from "@connectrpc/connect";
import { type LastBlockInfo, lastBlockInfoOf } from "@mobilecoin-ts/connection";
import { type BlockCount, mintConfigTxCodec, mintTxCodec } from "@mobilecoin-ts/transaction";
import {
  ConsensusClientAPI,
  type MintValidationResult,
  MintValidationResultCode,
  MintValidationResultCodeSchema,
} from "@mobilecoin-ts/wire/gen/consensus_client_pb";
import { BlockchainAPI } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { MintConfigTxSchema, MintTxSchema } from "@mobilecoin-ts/wire/gen/external_pb";
import { ConsensusError } from "../error.ts";
import type { MintTransaction } from "./mint-transaction.ts";

/** The result of submitting a mint transaction to a node. */
export type MintProposal =
  | { readonly kind: "accepted"; readonly blockCount: BlockCount }
  /**
   * The node rejected the transaction. `code` is the numeric value of `reason` in `MintValidationResultCode` (04
   * section 2.9).
   */
  | {
      readonly kind: "refused";
      readonly blockCount: BlockCount;
      readonly code: number;
      readonly reason: string;
      /** The token id, nonce length or block version that the reason refers to, if any. */
      readonly detail: bigint | undefined;
    };

export interface ConsensusNodeClientOptions {
  /** The timeout for each call, in milliseconds. Defaults to 30,000. */
  readonly timeoutMs?: number;
}

/** The fields that both responses share. */
interface Reply {
  readonly result?: MintValidationResult | undefined;
  readonly blockCount: BlockCount;
}

const TIMEOUT_MS = 30_000;

/** A client for the consensus node RPCs that do not require attestation (04 section 2.9.2). */
export class ConsensusNodeClient {
  readonly #consensus: Client<typeof ConsensusClientAPI>;
  readonly #blockchain: Client<typeof BlockchainAPI>;
  readonly #options: CallOptions;

  /**
   * @param transport The transport to the node. It must add the chain id and credentials, and the caller is responsible
   * for closing it.
   */
  constructor(transport: Transport, options: ConsensusNodeClientOptions = {}) {
    this.#consensus = createClient(ConsensusClientAPI, transport);
    this.#blockchain = createClient(BlockchainAPI, transport);
    this.#options = { timeoutMs: options.timeoutMs ?? TIMEOUT_MS };
  }

  /**
   * Fetches information about the node's last block.
   *
   * @throws ConsensusError `NodeUnavailable`, `NodeRefused`
   */
  async lastBlockInfo(signal?: AbortSignal): Promise<LastBlockInfo> {
    const call = this.#blockchain.getLastBlockInfo(
      { $typeName: EmptySchema.typeName },
      this.#callOptions(signal),
    );
    return lastBlockInfoOf(await responded(call, signal));
  }

  /**
   * Submits a mint transaction to the node and returns whether it was accepted.
   *
   * @throws ConsensusError `NodeUnavailable`, `NodeRefused`
   */
  async propose(transaction: MintTransaction, signal?: AbortSignal): Promise<MintProposal> {
    const { result, blockCount } = await responded<Reply>(this.#proposed(transaction, signal), signal);
    if (result === undefined || result.code === MintValidationResultCode.Ok) {
      return { kind: "accepted", blockCount };
    }
    const reason = MintValidationResultCodeSchema.value[result.code]?.name ?? "Unknown";
    return { kind: "refused", blockCount, code: result.code, reason, detail: detailOf(result) };
  }

  #proposed(transaction: MintTransaction, signal: AbortSignal | undefined): Promise<Reply> {
    const options = this.#callOptions(signal);
    // These messages have the same encoding in the ledger and on the wire.
    if (transaction.kind === "mintTx") {
      const message = fromBinary(MintTxSchema, mintTxCodec.encode(transaction.tx));
      return this.#consensus.proposeMintTx(message, options);
    }
    const message = fromBinary(MintConfigTxSchema, mintConfigTxCodec.encode(transaction.tx));
    return this.#consensus.proposeMintConfigTx(message, options);
  }

  #callOptions(signal: AbortSignal | undefined): CallOptions {
    return signal === undefined ? this.#options : { ...this.#options, signal };
  }
}

function detailOf({ code, tokenId, nonceLength, blockVersion }: MintValidationResult): bigint | undefined {
  switch (code) {
    case MintValidationResultCode.InvalidTokenId:
    case MintValidationResultCode.NoGovernors:
      return tokenId;
    case MintValidationResultCode.InvalidNonceLength:
      return nonceLength;
    case MintValidationResultCode.InvalidBlockVersion:
      return BigInt(blockVersion);
    default:
      return undefined;
  }
}

/** The status codes of calls that may succeed if retried. */
const RETRYABLE_CODES: ReadonlySet<Code> = new Set([
  Code.Unavailable,
  Code.DeadlineExceeded,
  Code.Aborted,
  Code.ResourceExhausted,
]);

/** The other status codes that a reset stream can have. */
const RESET_CODES: ReadonlySet<Code> = new Set([Code.Canceled, Code.Internal, Code.PermissionDenied]);

async function responded<T>(call: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  try {
    return await call;
  } catch (cause) {
    // If the caller aborted the call, throw its abort reason.
    signal?.throwIfAborted();
    const error = ConnectError.from(cause);
    // A reset stream has no metadata. It is not a rejection, because the node may have accepted the request.
    const isResponseLost =
      cause instanceof ConnectError && [...cause.metadata].length === 0 && RESET_CODES.has(cause.code);
    if (isResponseLost || RETRYABLE_CODES.has(error.code)) {
      throw new ConsensusError(
        "NodeUnavailable",
        `the node is not responding: ${error.rawMessage}; check its address or retry later`,
        cause,
      );
    }
    throw new ConsensusError(
      "NodeRefused",
      `the node rejected the request: ${error.rawMessage}; check the network, the chain id and the credentials`,
      cause,
    );
  }
}
