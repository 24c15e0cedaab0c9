import { AttestedEndpoint, type AttestedMessage, type QuotingPlatform } from "@mobilecoin-ts/attestation";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { CurveError, Point, type RandomBytes, Scalar, systemRandom } from "@mobilecoin-ts/curve";
import type { Channel } from "@mobilecoin-ts/enclave/calls";
import {
  evidenceHandlers,
  peerSessionHandlers,
  type Sealing,
  sealedKey,
} from "@mobilecoin-ts/enclave/trusted";
import { type EncryptedTxOutRecord, type KexRngPublicKey, NO_TIMESTAMP } from "@mobilecoin-ts/fog";
import { ObliviousError } from "@mobilecoin-ts/oblivious";
import { recordOfTxOut, TransactionError, txOutCodec, txOutRecordCodec } from "@mobilecoin-ts/transaction";
import { WireError } from "@mobilecoin-ts/wire";
import type {
  IngestInit,
  IngestKeys,
  IngressKeyMessage,
  InstalledKey,
  ScanRequest,
  ScanResponse,
  TxOutsToScan,
} from "../enclave-api/index.ts";
import { IngestError } from "../error.ts";
import { type AddressRecords, addressHere, type HintedRecord } from "./addressed-records.ts";
import { Egress } from "./egress.ts";

/** The maximum number of times to retry a batch with an empty user table after it overflows. */
const MAX_OVERFLOWS = 10;

const NO_AAD = new Uint8Array(0);

export interface IngestProgramOptions {
  readonly platform: QuotingPlatform;
  readonly sealing: Sealing;
  readonly addressRecords?: AddressRecords;
  readonly random?: RandomBytes;
}

interface IngressKey {
  readonly privateKey: Scalar;
  readonly publicKey: Uint8Array;
  readonly sealed: Uint8Array;
}

/** The state that `init` creates. */
interface Started {
  readonly endpoint: AttestedEndpoint;
  readonly userCapacity: number;
  ingress: IngressKey;
  egress: Egress;
}

/** The enclave side of an ingest server (06 section 2.6). Each public method handles a call from the host. */
export class IngestProgram {
  readonly #options: IngestProgramOptions;
  readonly #random: RandomBytes;
  #started: Started | undefined;
  #isScanning = false;

  /** The handlers for attestation evidence and peer session calls. */
  readonly sessions = {
    ...evidenceHandlers(() => this.#required.endpoint),
    ...peerSessionHandlers(() => this.#required.endpoint),
  };

  constructor(options: IngestProgramOptions) {
    this.#options = options;
    this.#random = options.random ?? systemRandom;
  }

  /**
   * Initializes the enclave with a sealed ingress key or a new one, and returns its keys. The egress key is always new,
   * because the search key counters do not survive a restart.
   *
   * @throws IngestError `AlreadyInit`, `Key`; EnclaveError `Unseal`
   */
  init({ responderId, sealedIngressKey, userCapacity }: IngestInit): IngestKeys {
    if (this.#started !== undefined) {
      throw new IngestError(
        "AlreadyInit",
        "the enclave is already initialized; start a new enclave to change its identity",
      );
    }
    const { key, sealed } = sealedKey(this.#options.sealing, sealedIngressKey, () =>
      Scalar.random(this.#random).toBytes(),
    );
    const ingress = ingressKeyOf(key, sealed);
    const endpoint = new AttestedEndpoint({
      platform: this.#options.platform,
      customIdentity: ingress.publicKey,
      clientResponderId: responderId,
      peerResponderId: responderId,
      random: this.#random,
    });
    this.#started = { endpoint, userCapacity, ingress, egress: new Egress(userCapacity, this.#random) };
    return this.#keys;
  }

  get #required(): Started {
    if (this.#started === undefined) {
      throw new IngestError("NotInit", "the enclave is not initialized; call init first");
    }
    return this.#started;
  }

  get #keys(): IngestKeys {
    const { ingress, egress } = this.#required;
    return {
      ingressPublicKey: ingress.publicKey,
      sealedIngressKey: ingress.sealed,
      egressKey: egress.publicKey,
    };
  }

  /** Generates new ingress and egress keys and returns them. @throws IngestError `InvalidState` */
  newKeys(): IngestKeys {
    this.#requireNoScan();
    this.#setIngressKey(Scalar.random(this.#random).toBytes());
    return this.newEgressKey();
  }

  /** Rotates the egress key, resets the search key counters and returns the keys. @throws IngestError `InvalidState` */
  newEgressKey(): IngestKeys {
    this.#requireNoScan();
    const started = this.#required;
    started.egress = new Egress(started.userCapacity, this.#random, started.egress);
    return this.#keys;
  }

  /**
   * Returns the ingress private key, encrypted for a peer that runs this program. @throws AttestationError `NotFound`
   */
  ingressKeyFor({ channelId }: Channel): IngressKeyMessage {
    const { endpoint, ingress } = this.#required;
    return {
      message: endpoint.peerEncrypt(channelId, NO_AAD, ingress.privateKey.toBytes()),
      ingressPublicKey: ingress.publicKey,
    };
  }

  /**
   * Installs the ingress key received from a peer and returns the resulting keys. The egress key is unchanged.
   *
   * @throws AttestationError; IngestError `Key`, `InvalidState`
   */
  installIngressKey(message: AttestedMessage): InstalledKey {
    this.#requireNoScan();
    const { endpoint, ingress } = this.#required;
    const bytes = endpoint.peerDecrypt(message);
    const hasChanged = !equalBytes(bytes, ingress.privateKey.toBytes());
    if (hasChanged) this.#setIngressKey(bytes);
    return { keys: this.#keys, hasChanged };
  }

  #setIngressKey(bytes: Uint8Array): void {
    const started = this.#required;
    started.ingress = ingressKeyOf(bytes, this.#options.sealing.seal(bytes));
    started.endpoint.setCustomIdentity(started.ingress.publicKey);
  }

  /** Throws if a scan is in progress, because keys must not change during a scan. */
  #requireNoScan(): void {
    if (this.#isScanning) throw new IngestError("InvalidState", "the enclave is scanning outputs");
  }

  /**
   * Returns an encrypted record for each output, indexed by its recipient's next search key.
   *
   * @throws IngestError `InvalidBlockData` (before any state changes), `ChunkTooBig`, `InvalidState`;
   * ObliviousError `StashFull`
   */
  async scan(request: ScanRequest): Promise<ScanResponse> {
    this.#requireNoScan();
    const started = this.#required;
    const hinted = request.blocks.flatMap(hintedRecords);
    this.#isScanning = true;
    try {
      let newEgressKey: KexRngPublicKey | undefined;
      for (let overflows = 0; overflows <= MAX_OVERFLOWS; overflows++) {
        const blocks = await this.#attempt(started, hinted, request.blocks.length);
        if (blocks !== undefined) return { blocks, newEgressKey };
        started.egress = new Egress(started.userCapacity, this.#random, started.egress);
        newEgressKey = started.egress.publicKey;
      }
    } finally {
      this.#isScanning = false;
    }
    throw new IngestError(
      "ChunkTooBig",
      `a batch of ${hinted.length} outputs does not fit in a table of ${started.userCapacity} users after ${MAX_OVERFLOWS} retries; reduce the batch size or increase the user capacity`,
    );
  }

  /** Returns each block's encrypted records, or undefined if the user table is full. */
  async #attempt(
    { ingress, egress }: Started,
    hinted: readonly HintedRecord[],
    blockCount: number,
  ): Promise<ScanResponse["blocks"] | undefined> {
    const address = this.#options.addressRecords ?? addressHere;
    const addressed = await address({ ingress: ingress.privateKey, egress: egress.privateKey }, hinted);
    const blocks = Array.from({ length: blockCount }, (): { records: EncryptedTxOutRecord[] } => ({
      records: [],
    }));
    try {
      for (const { block, secret, payload } of addressed) {
        blocks[block]!.records.push({ searchKey: egress.nextSearchKey(secret), payload });
      }
      return blocks;
    } catch (error) {
      if (error instanceof ObliviousError && error.code === "Full") return undefined;
      throw error;
    }
  }
}

function ingressKeyOf(bytes: Uint8Array, sealed: Uint8Array): IngressKey {
  try {
    const privateKey = Scalar.fromBytes(bytes);
    return { privateKey, publicKey: Point.multiplyBase(privateKey).encode(), sealed };
  } catch (cause) {
    if (!(cause instanceof CurveError)) throw cause;
    // Omit the cause, because its message describes a private key.
    throw new IngestError("Key", "invalid ingress private key");
  }
}

function hintedRecords(
  { txOuts, firstGlobalIndex, blockIndex, timestamp }: TxOutsToScan,
  block: number,
): HintedRecord[] {
  return txOuts.map((bytes, i) => {
    try {
      const txOut = txOutCodec.decode(bytes);
      const record = recordOfTxOut(txOut, {
        globalIndex: firstGlobalIndex + BigInt(i),
        blockIndex,
        // A zero timestamp is omitted from the encoding, which would make this record shorter than the others.
        timestamp: timestamp === 0n ? NO_TIMESTAMP : timestamp,
      });
      return { block, hint: txOut.eFogHint, record: txOutRecordCodec.encode(record) };
    } catch (cause) {
      if (!(cause instanceof WireError || cause instanceof TransactionError)) throw cause;
      throw new IngestError(
        "InvalidBlockData",
        `invalid output ${i} in the batch for block ${blockIndex}: ${cause.message}`,
        cause,
      );
    }
  });
}
