/** Parses the main network data in the official block explorer's example payloads. */
import type { SignerSet } from "@mobilecoin-ts/crypto";
import { type Block, type BlockContents, type BlockSignature, keyImageCodec } from "@mobilecoin-ts/ledger";
import type { MintConfig, TxOut } from "@mobilecoin-ts/transaction";
import { z } from "zod";
import { readUpstreamText } from "./files.ts";
import { hexBytes, unsigned } from "./ledger-fields.ts";

/** Parses one exported constant, which is JSON with unquoted keys. Throws if it is missing or does not match. */
function readPayload<Value>(name: string, schema: z.ZodType<Value>): Value {
  const source = readUpstreamText("block-explorer", "tests/example-payloads.ts");
  const literal = new RegExp(`^export const ${name} = (.*?^[\\]}]);`, "ms").exec(source)?.[1];
  if (literal === undefined) throw new Error(`example-payloads.ts does not export ${name}`);
  // Strings are matched too, so that the colon of a URL is not mistaken for the end of a key.
  const json = literal.replace(/"[^"]*"|(\w+):/g, (match, key?: string) => (key ? `"${key}":` : match));
  return schema.parse(JSON.parse(json));
}

const byteArray = z.array(z.int().min(0).max(255)).transform((bytes) => Uint8Array.from(bytes));

const headerSchema = z
  .object({
    id: hexBytes,
    version: unsigned.transform(Number),
    parentId: hexBytes,
    index: unsigned,
    cumulativeTxoCount: unsigned,
    rootElement: z.object({ range: z.object({ from: unsigned, to: unsigned }), hash: hexBytes }),
    contentsHash: hexBytes,
  })
  .transform(
    ({ cumulativeTxoCount, ...rest }): Block => ({ ...rest, cumulativeTxOutCount: cumulativeTxoCount }),
  );

const outputSchema: z.ZodType<TxOut> = z.object({
  maskedAmount: z.object({
    version: z.literal([1, 2]),
    commitment: hexBytes,
    maskedValue: unsigned,
    maskedTokenId: hexBytes,
  }),
  targetKey: hexBytes,
  publicKey: hexBytes,
  eFogHint: hexBytes,
  eMemo: hexBytes.transform((memo) => (memo.length === 0 ? undefined : memo)),
});

const contentsSchema = z
  .object({
    outputs: z.array(outputSchema),
    keyImages: z.array(hexBytes.transform((bytes) => keyImageCodec.decode(bytes))),
  })
  .transform((lists): BlockContents => ({ ...lists, validatedMintConfigTxs: [], mintTxs: [] }));

const signaturesSchema = z
  .object({
    signatures: z.array(
      z.object({
        srcUrl: z.string(),
        archiveFilename: z.string(),
        blockSignature: z.object({ signature: hexBytes, signer: hexBytes, signedAt: unsigned }),
      }),
    ),
  })
  .transform(({ signatures }) => signatures);

interface MainNetworkBlock {
  readonly block: Block;
  readonly contents: BlockContents;
  /** The signature in each node's archive. */
  readonly copies: readonly {
    readonly srcUrl: string;
    readonly archiveFilename: string;
    readonly blockSignature: BlockSignature;
  }[];
}

/** Returns blocks 1 and 1276883. */
export function readBlocks(): MainNetworkBlock[] {
  const found = readPayload(
    "expectedSearchResult",
    z.object({ block: headerSchema, blockContents: contentsSchema, watcherInfo: signaturesSchema }),
  );
  return [
    {
      block: readPayload("expectedBlock", headerSchema),
      contents: readPayload("expectedBlock", contentsSchema),
      copies: readPayload("expectedBlock", signaturesSchema),
    },
    { block: found.block, contents: found.blockContents, copies: found.watcherInfo },
  ];
}

const signerSetSchema: z.ZodType<SignerSet> = z.object({
  individualSigners: z.array(byteArray),
  multiSigners: z.tuple([]),
  threshold: z.int(),
});

const mintConfigSchema: z.ZodType<MintConfig> = z.object({
  tokenId: unsigned,
  signerSet: signerSetSchema,
  mintLimit: unsigned,
});

const mintingRecord = z.object({
  protobuf: byteArray,
  blockIndex: unsigned,
  tokenId: unsigned,
  nonceHex: hexBytes,
  tombstoneBlock: unsigned,
});

/** Returns the explorer's records of a mint and of the configuration that authorized it. */
export function readMint() {
  const mintTx = mintingRecord.extend({ amount: unsigned, recipientB58Addr: z.string() });
  const schema = z.object({ mintTxs: z.tuple([z.object({ mintTx, mintConfig: mintConfigSchema })]) });
  return readPayload("expectedMintTxInfo", schema).mintTxs[0];
}

/** Returns the explorer's records of a mint configuration transaction and of its configurations. */
export function readMintConfigTx() {
  const entry = z.object({
    mintConfigTx: mintingRecord.extend({ totalMintLimit: unsigned }),
    mintConfigs: z.array(mintConfigSchema),
  });
  return readPayload("expectedMintConfigTxInfo", z.object({ mintConfigTxs: z.tuple([entry]) }))
    .mintConfigTxs[0];
}

/** Returns the explorer's record of a burned output, and its decrypted memo data. */
export function readBurn() {
  const burn = z.object({ protobuf: byteArray, amount: unsigned, tokenId: unsigned, publicKeyHex: hexBytes });
  return readPayload("expectedBurns", z.tuple([z.object({ burn, decodedBurnMemoBytes: byteArray })]))[0];
}
