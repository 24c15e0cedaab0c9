import { fromBinary } from "@bufbuild/protobuf";
import { createRouterTransport } from "@connectrpc/connect";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { MerkleTree } from "@mobilecoin-ts/ledger";
import { membershipProofCodec, type TxOut, txOutCodec, txOutMerkleLeaf } from "@mobilecoin-ts/transaction";
import { TxOutSchema } from "@mobilecoin-ts/wire/gen/external_pb";
import { FogBlockAPI, FogUntrustedTxOutApi, TxOutResultCode } from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { fitsResponse, signBlockContents } from "../block-contents.ts";
import type { HeldResponse } from "../client/contents-verifier.ts";
import { LedgerClient, type LedgerClientOptions } from "../client/ledger-client.ts";
import type { ReportSigner } from "../development-report-signer.ts";
import {
  checkKeyImagesRequestCodec,
  checkKeyImagesResponseCodec,
  KEY_IMAGE_CODES,
  type LedgerStanding,
  NO_TIMESTAMP,
} from "../key-image-messages.ts";
import { getOutputsRequestCodec, getOutputsResponseCodec, OUTPUT_CODES } from "../output-messages.ts";

/** An in-memory Fog ledger for client tests (07 sections 2.8 to 2.10). */
export class MemoryLedgerService {
  readonly #blocks: {
    readonly firstTxOutIndex: bigint;
    readonly outputs: readonly TxOut[];
    readonly keyImages: readonly Uint8Array[];
    readonly timestamp: bigint;
  }[] = [];
  readonly #txOuts: TxOut[] = [];
  /** Maps each output's public key, in hex, to the index of the first block that contains it. */
  readonly #created = new Map<string, bigint>();
  readonly #tree = new MerkleTree();
  /** Maps each spent key image, in hex, to its block index. */
  readonly #spent = new Map<string, bigint>();
  readonly services: LedgerClientOptions = {
    checkKeyImages: async ({ plaintext }) => this.#checkKeyImages(plaintext),
    getOutputs: async ({ plaintext }) => this.#getOutputs(plaintext),
    transport: createRouterTransport(({ service }) => {
      service(FogBlockAPI, {
        getBlocks: ({ ranges }) => ({
          ...this.#heights(),
          blocks: ranges.flatMap(({ startBlock, endBlock }) =>
            this.#blocks
              .slice(Number(startBlock), Number(endBlock))
              .map(({ firstTxOutIndex, outputs, timestamp }, i) => ({
                index: startBlock + BigInt(i),
                globalTxoCount: firstTxOutIndex + BigInt(outputs.length),
                outputs: outputs.map((txOut) => fromBinary(TxOutSchema, txOutCodec.encode(txOut))),
                timestamp,
              })),
          ),
        }),
      });
      service(FogUntrustedTxOutApi, {
        getTxOuts: ({ txOutPubkeys }) => ({
          ...this.#heights(),
          results: txOutPubkeys.map((txOutPubkey) => {
            const blockIndex = this.#created.get(bytesToHex(txOutPubkey.data));
            return blockIndex === undefined
              ? { txOutPubkey, resultCode: TxOutResultCode.NotFound }
              : { txOutPubkey, resultCode: TxOutResultCode.Found, blockIndex };
          }),
        }),
      });
    }),
  };
  readonly client: LedgerClient = new LedgerClient(this.services);

  append(outputs: readonly TxOut[], keyImages: readonly Uint8Array[] = [], timestamp = NO_TIMESTAMP): void {
    const blockIndex = BigInt(this.#blocks.length);
    this.#blocks.push({ firstTxOutIndex: BigInt(this.#txOuts.length), outputs, keyImages, timestamp });
    for (const keyImage of keyImages) this.#spent.set(bytesToHex(keyImage), blockIndex);
    for (const txOut of outputs) {
      const publicKey = bytesToHex(txOut.publicKey);
      if (!this.#created.has(publicKey)) this.#created.set(publicKey, blockIndex);
      this.#txOuts.push(txOut);
      this.#tree.push(txOutMerkleLeaf(txOut));
    }
  }

  /** Returns the response of a server with the report key to a held request, as of now. */
  announce(
    request: { readonly blockCount: bigint; readonly hasChain?: boolean },
    chainId: string,
    { chain, privateKey }: ReportSigner,
  ): HeldResponse {
    const start = request.blockCount;
    const signed = this.#blocks
      .slice(Number(start))
      .map(({ firstTxOutIndex, outputs, keyImages, timestamp }, i) => {
        const contents = {
          cumulativeTxOutCount: firstTxOutIndex + BigInt(outputs.length),
          txOuts: outputs.map((txOut) => txOutCodec.encode(txOut)),
          keyImages,
          timestamp,
          spendTimestamp: NO_TIMESTAMP,
        };
        return signBlockContents({ chainId, index: start + BigInt(i) }, contents, privateKey);
      });
    const blocks = fitsResponse(signed) ? signed : [];
    return {
      blockCount: BigInt(this.#blocks.length),
      hasContents: true,
      blocks,
      chain: blocks.length === 0 || request.hasChain ? [] : chain,
    };
  }

  #heights() {
    return { numBlocks: BigInt(this.#blocks.length), globalTxoCount: BigInt(this.#txOuts.length) };
  }

  get #state(): LedgerStanding {
    const { numBlocks: blockCount, globalTxoCount: txOutCount } = this.#heights();
    return { blockCount, txOutCount, latestBlockVersion: 4, maxBlockVersion: 4 };
  }

  #checkKeyImages(request: Uint8Array): Uint8Array {
    const results = checkKeyImagesRequestCodec.decode(request).queries.map(({ keyImage }) => {
      const spentAt = this.#spent.get(bytesToHex(keyImage));
      const code = spentAt === undefined ? KEY_IMAGE_CODES.notSpent : KEY_IMAGE_CODES.spent;
      return { keyImage, spentAt: spentAt ?? 1n, timestamp: NO_TIMESTAMP, timestampResultCode: 1, code };
    });
    return checkKeyImagesResponseCodec.encode({ ...this.#state, results });
  }

  #getOutputs(request: Uint8Array): Uint8Array {
    const results = getOutputsRequestCodec.decode(request).indices.map((index) => {
      const found = this.#txOuts[Number(index)];
      return found === undefined
        ? {
            index,
            code: OUTPUT_CODES.doesNotExist,
            output: txOutCodec.defaultValue(),
            proof: membershipProofCodec.defaultValue(),
          }
        : { index, code: OUTPUT_CODES.exists, output: found, proof: this.#tree.proof(index) };
    });
    return getOutputsResponseCodec.encode({ ...this.#state, results });
  }
}
