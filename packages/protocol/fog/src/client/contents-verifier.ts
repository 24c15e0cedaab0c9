/**
 * A wallet accepts a block's contents only under a report key that its own Fog authority has certified, so a proxy
 * cannot use them to invent a payment, a spend or a block. Without a valid signature, the wallet queries instead.
 *
 * Any holder of that key can invent them, and enough invented outputs change the wallet's size class, which links its
 * address to the client. The signature names the ledger only by its chain id.
 */
import { parseCertificate } from "@mobilecoin-ts/attestation";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { txOutCodec } from "@mobilecoin-ts/transaction";
import { WireError } from "@mobilecoin-ts/wire";
import { fitsResponse, openBlockContents } from "../block-contents.ts";
import { FogError } from "../error.ts";
import { findChainExpiry, verifyReportChain } from "../report-chain.ts";
import type { BlockOutputs } from "./ledger-client.ts";

/** A block that Fog ledger sent with its announcement, under a valid signature. */
export interface FollowedBlock extends BlockOutputs {
  /** 32 bytes each. */
  readonly keyImages: readonly Uint8Array[];
  /** See `BlockContents.spendTimestamp`. */
  readonly spendTimestamp: bigint;
}

/** The fields of `block_wait.WaitForBlockResponse`. */
export interface HeldResponse {
  readonly blockCount: bigint;
  readonly hasContents: boolean;
  readonly blocks: readonly Uint8Array[];
  readonly chain: readonly Uint8Array[];
}

export interface ContentsVerifierOptions {
  readonly chainId: string;
  /** The root key of the account's own Fog service. */
  readonly authoritySpki: Uint8Array;
  readonly time?: () => Date;
}

interface VerifiedChain {
  readonly leafPublicKey: Uint8Array;
  readonly expiresAt: number;
}

const EXTENDED_KEY_USAGE = "2.5.29.37";

/** Verifies the blocks in held responses. Its results do not depend on the account's keys or outputs. */
export class ContentsVerifier {
  readonly #options: ContentsVerifierOptions;
  readonly #time: () => Date;
  #chain: VerifiedChain | undefined;

  constructor(options: ContentsVerifierOptions) {
    this.#options = options;
    this.#time = options.time ?? (() => new Date());
  }

  /** Whether the latest contents were valid, so that the next response can omit the certificate chain. */
  get hasChain(): boolean {
    return this.#chain !== undefined;
  }

  /** Returns all blocks from `start` up to the response's count, or undefined if any of them is missing or invalid. */
  verify(start: bigint, response: HeldResponse): FollowedBlock[] | undefined {
    const { blockCount, blocks } = response;
    if (start + BigInt(blocks.length) !== blockCount || blocks.length === 0 || !fitsResponse(blocks))
      return undefined;
    const opened = this.#openAll(start, response);
    // The server may have renewed its key or its certificates.
    if (opened === undefined) this.#chain = undefined;
    return opened;
  }

  #openAll(start: bigint, { blocks, chain }: HeldResponse): FollowedBlock[] | undefined {
    try {
      const time = this.#time();
      if (chain.length > 0) this.#chain = this.#verifyChain(chain, time);
      if (this.#chain === undefined || time.getTime() > this.#chain.expiresAt) return undefined;
      const { leafPublicKey } = this.#chain;
      const opened = blocks.map((signed, i) => this.#open(start + BigInt(i), signed, leafPublicKey));
      return opened.every((block) => block !== undefined) ? opened : undefined;
    } catch (error) {
      // The wallet queries the enclaves instead.
      if (error instanceof FogError || error instanceof WireError) return undefined;
      throw error;
    }
  }

  #verifyChain(chain: readonly Uint8Array[], time: Date): VerifiedChain | undefined {
    const { leafPublicKey, authoritySpki } = verifyReportChain(chain, time);
    if (!equalBytes(authoritySpki, this.#options.authoritySpki)) return undefined;
    // A key that the root has certified for another purpose, such as a proxy's TLS key, must not sign blocks.
    const leaf = parseCertificate(chain[0]!);
    if (leaf.isAuthority || leaf.extensions.has(EXTENDED_KEY_USAGE)) return undefined;
    return { leafPublicKey, expiresAt: findChainExpiry(chain) };
  }

  #open(index: bigint, signed: Uint8Array, leafPublicKey: Uint8Array): FollowedBlock | undefined {
    const contents = openBlockContents({ chainId: this.#options.chainId, index }, signed, leafPublicKey);
    if (contents === undefined) return undefined;
    const { cumulativeTxOutCount, txOuts, keyImages, timestamp, spendTimestamp } = contents;
    const firstTxOutIndex = cumulativeTxOutCount - BigInt(txOuts.length);
    if (firstTxOutIndex < 0n) return undefined;
    const outputs = txOuts.map((txOut) => txOutCodec.decode(txOut));
    return { index, firstTxOutIndex, outputs, keyImages, timestamp, spendTimestamp };
  }
}
