/**
 * The responses of the explorer API. The TypeScript types, the OpenAPI document and the explorer page's validation all
 * derive from these schemas. They use `zod/mini` because browsers load them.
 */
import * as z from "zod/mini";
import { described, named } from "./schema-registry.ts";

const text = z.string();
const count = z.int().check(z.minimum(0));
const digits = text.check(z.regex(/^[0-9]+$/));
const decimal = described(digits, "An integer in decimal digits");
const hex = described(text.check(z.regex(/^(?:[0-9a-f]{2})*$/)), "Bytes in lowercase hex");
const seconds = described(
  digits,
  "The time at which a node signed the block, in Unix seconds. The signature does not cover this time",
);

const nullable = <T extends z.ZodMiniType>(schema: T, description: string) =>
  described(z.nullable(schema), description);

const next = nullable(decimal, "The `before` value for the next page; null on the last page");

export const amount = named("Amount", "An amount in the token's smallest unit", {
  tokenId: decimal,
  value: decimal,
});

const fees = nullable(z.array(amount), "Fees by token; null if the fee recipient's view key is unknown");

export const blockSummary = named("BlockSummary", "A block in a list or in the event stream", {
  index: decimal,
  id: hex,
  version: count,
  time: z.nullable(seconds),
  outputCount: count,
  keyImageCount: count,
  mintCount: count,
  mintConfigCount: count,
  burnCount: count,
});

export const freshness = named("Freshness", "The progress of the index, the ledger and the network", {
  state: described(
    z.enum(["current", "indexing", "behind"]),
    "`indexing`: the index lags behind the ledger. `behind`: the ledger lags behind the nodes, or its sync is unfinished",
  ),
  ledgerBlockCount: decimal,
  networkBlockCount: nullable(decimal, "The highest block count that a node reported"),
  heardAt: nullable(seconds, "When a node reported that block count"),
  indexing: z.optional(
    named("Indexing", "The estimate for reaching the ledger's last block, if that takes more than a moment", {
      blocksPerSecond: count,
      remainingSeconds: nullable(count, "null if no block was indexed recently"),
    }),
  ),
});

export const evidenceSource = named("EvidenceSource", "A source of signatures and metadata", {
  source: described(text, "An archive's URL, without credentials"),
  lastBlockIndex: nullable(decimal, "The last block read from the source"),
});

export const status = named("Status", "The state of the chain", {
  chainId: nullable(text, "The chain's name, such as `main`, `test` or `local`"),
  blockCount: described(decimal, "The number of blocks that can be queried"),
  lastBlock: z.nullable(blockSummary),
  outputCount: decimal,
  keyImageCount: decimal,
  freshness,
  sources: z.array(evidenceSource),
});

export const blockPage = named("BlockPage", "Blocks, newest first", { blocks: z.array(blockSummary), next });

export const blockHeader = named("BlockHeader", "A block's header", {
  index: decimal,
  id: hex,
  version: count,
  parentId: described(hex, "All zeros for the origin block"),
  cumulativeOutputCount: described(decimal, "Outputs in the chain, including this block's"),
  rootElement: described(
    z.object({ from: decimal, to: decimal, hash: hex }),
    "The root of the output tree before this block",
  ),
  contentsHash: hex,
});

export const output = named("Output", "An output. Its amount, token, sender and recipient are hidden", {
  index: described(decimal, "The position among all outputs of the chain"),
  publicKey: hex,
  targetKey: hex,
  maskedAmount: nullable(
    z.object({
      version: z.literal([1, 2]),
      commitment: hex,
      value: decimal,
      tokenId: described(hex, "Empty before block version 2"),
    }),
    "Null only in a malformed output",
  ),
  fogHint: hex,
  memo: nullable(hex, "Ciphertext; null before block version 1"),
  purpose: nullable(z.enum(["mint", "burn", "fee"]), "Null for an ordinary payment"),
});

export const signerSet = named("SignerSet", "At least `threshold` of these keys and sets must sign", {
  threshold: count,
  keys: z.array(hex),
  get sets() {
    return z.array(signerSet);
  },
});

export const mint = named("Mint", "A mint transaction", {
  amount,
  viewPublicKey: hex,
  spendPublicKey: hex,
  nonce: hex,
  tombstoneBlock: decimal,
  signatures: z.array(hex),
  outputPublicKey: nullable(hex, "The public key of the minted output"),
});

export const mintConfig = named("MintConfig", "Signers who may mint, and their limit", {
  mintLimit: decimal,
  signers: signerSet,
});

export const mintConfigTx = named("MintConfigTx", "Replaces a token's mint configurations", {
  tokenId: decimal,
  configs: described(z.array(mintConfig), "If empty, the token cannot be minted"),
  totalMintLimit: described(decimal, "The limit for all configurations together"),
  nonce: hex,
  tombstoneBlock: decimal,
  signatures: z.array(hex),
  governors: signerSet,
});

export const burnMemo = named("BurnMemo", "The decrypted memo of a burn", {
  kind: nullable(text, "The memo type, usually `burnRedemption`; null for an unknown type"),
  payload: described(hex, "A 2-byte memo type followed by 64 bytes of data"),
  text: nullable(text, "The data, if it is text"),
});

export const burn = named("Burn", "An unspendable output, whose amount and memo are public", {
  outputIndex: decimal,
  publicKey: hex,
  amount,
  memo: z.nullable(burnMemo),
});

export const blockSignature = named("BlockSignature", "An enclave's signature of a block", {
  source: described(text, "`ledger`, or a source's URL"),
  signer: described(hex, "An Ed25519 public key"),
  signature: hex,
  signedAt: seconds,
  isValid: described(
    z.boolean(),
    "The result of the server's check. To verify it independently, use the archive block",
  ),
  node: nullable(text, "The `host:port` of the node whose attestation evidence contains the signer's key"),
});

export const quorumSet = named("QuorumSet", "At least `threshold` of these members must agree", {
  threshold: count,
  get members() {
    return z.array(
      z.union([
        z.object({ kind: z.enum(["node"]), node: text, nodeKey: z.nullable(hex) }),
        z.object({ kind: z.enum(["set"]), set: quorumSet }),
      ]),
    );
  },
});

const evidenceFields = {
  kind: described(z.enum(["dcap", "epid"]), "A DCAP quote, or an older Intel Attestation Service report"),
  mrEnclave: described(hex, "The enclave's measurement"),
  mrSigner: described(hex, "Identifies the enclave's signer"),
  productId: count,
  securityVersion: count,
  isDebug: described(z.boolean(), "Whether the host can inspect the enclave"),
  isSimulated: described(
    z.optional(z.boolean()),
    "Whether a DCAP quote's root certificate is not Intel's. Omitted for other evidence",
  ),
  signer: nullable(hex, "The attested block-signing key"),
};

export const evidence = named("Evidence", "Attestation evidence, parsed but not verified", evidenceFields);

const nodeAddress = described(text, "The `host:port` that peers use to identify the node");

export const blockMetadata = named("BlockMetadata", "Signed by a node when it forms or fetches a block", {
  source: text,
  node: nodeAddress,
  nodeKey: described(hex, "The node's Ed25519 message-signing key"),
  signature: hex,
  isValid: z.boolean(),
  quorumSet,
  evidence: z.nullable(evidence),
});

export const violation = named("Violation", "A rule that a source broke, as recorded by a watcher", {
  source: text,
  kind: text,
  detail: text,
});

export const block = named("Block", "A block with its signatures and metadata", {
  header: blockHeader,
  time: z.nullable(seconds),
  outputs: z.array(output),
  keyImages: z.array(hex),
  mints: z.array(mint),
  mintConfigs: z.array(mintConfigTx),
  burns: z.array(burn),
  fees,
  signatures: z.array(blockSignature),
  metadata: z.array(blockMetadata),
  violations: z.array(violation),
  isComplete: described(z.boolean(), "Whether every source has been read up to this block"),
});

export const search = named("SearchAnswer", "Search results", {
  understood: nullable(text, "The query as a number or as hex bytes; null if it is neither"),
  results: z.array(
    z.union([
      z.object({ kind: z.enum(["block"]), by: z.enum(["index", "id", "contentsHash"]), blockIndex: decimal }),
      z.object({
        kind: z.enum(["output"]),
        by: z.enum(["publicKey", "targetKey"]),
        blockIndex: decimal,
        outputIndex: decimal,
        publicKey: hex,
      }),
      z.object({ kind: z.enum(["keyImage"]), by: z.enum(["keyImage"]), blockIndex: decimal }),
    ]),
  ),
});

export const activeMintConfig = named("ActiveMintConfig", "An active mint configuration", {
  ...mintConfig.shape,
  minted: decimal,
  left: described(
    decimal,
    "The amount that can still be minted under both this configuration's limit and the total limit",
  ),
});

export const activeMinting = named("ActiveMinting", "The active mint configurations", {
  sinceBlock: decimal,
  totalMintLimit: decimal,
  minted: described(decimal, "The amount minted under all of these configurations"),
  left: described(decimal, "The amount that can still be minted under the total limit"),
  configs: z.array(activeMintConfig),
});

export const token = named("Token", "A token's supply, in its smallest unit", {
  tokenId: decimal,
  symbol: nullable(text, "`MOB` or `eUSD`; null for an unknown token"),
  decimals: z.nullable(count),
  origin: described(decimal, "The amount in the origin block"),
  minted: decimal,
  burned: decimal,
  supply: described(decimal, "`origin` + `minted` - `burned`"),
  mintCount: decimal,
  burnCount: decimal,
  minting: nullable(activeMinting, "Null if minting was never configured"),
});

export const tokenList = named("TokenList", "All tokens", { tokens: z.array(token) });

export const tokenEvent = named("TokenEvent", "`minted` and `burned` are the totals after the event", {
  position: described(decimal, "The position among the token's events"),
  kind: z.enum(["mint", "burn", "mintConfig"]),
  blockIndex: decimal,
  time: z.nullable(seconds),
  amount: nullable(decimal, "Null for `mintConfig`"),
  minted: decimal,
  burned: decimal,
});

export const tokenHistory = named("TokenHistory", "A token's events, newest first", {
  events: z.array(tokenEvent),
  next,
});

export const tokenPoint = named("TokenPoint", "A token's totals at one block", {
  blockIndex: decimal,
  time: z.nullable(seconds),
  minted: decimal,
  burned: decimal,
  supply: decimal,
});

export const tokenSeries = named("TokenSeries", "Evenly sampled events of a token, oldest first", {
  points: z.array(tokenPoint),
});

export const chainSpan = named("ChainSpan", "Totals for consecutive blocks", {
  firstBlock: decimal,
  lastBlock: decimal,
  startTime: nullable(seconds, "The timestamp of the first timestamped block"),
  endTime: nullable(seconds, "The timestamp of the last timestamped block"),
  version: described(count, "The version of the last block"),
  outputCount: decimal,
  keyImageCount: decimal,
  fees,
});

export const chainSeries = named("ChainSeries", "The chain in spans of equal length, oldest first", {
  spans: z.array(chainSpan),
});

export const blockVersions = named("BlockVersions", "The first block of each block version", {
  versions: z.array(z.object({ version: count, firstBlock: decimal, time: z.nullable(seconds) })),
});

export const nodeProgress = named("NodeProgress", "The state that a node last reported", {
  blockCount: decimal,
  lastSlot: nullable(decimal, "The last slot that the node decided; fetched blocks do not count"),
  phase: nullable(text, "`nominate`, `prepare`, `commit` or `externalize`"),
  isBehind: z.nullable(z.boolean()),
  isForked: z.optional(
    nullable(
      z.boolean(),
      "Whether the node has stopped voting because its blocks differ from those of its peers",
    ),
  ),
  blockVersion: z.nullable(count),
  minimumFees: z.nullable(z.array(amount)),
});

export const networkNode = named("NetworkNode", "A network node. A field is null if no source reports it", {
  node: nodeAddress,
  name: z.nullable(text),
  nodeKey: nullable(hex, "The node's Ed25519 message-signing key"),
  quorumSet: z.nullable(quorumSet),
  isReachable: nullable(z.boolean(), "Null if the node is not polled"),
  progress: z.nullable(nodeProgress),
  heardAt: nullable(seconds, "When the node reported its progress"),
  evidence: nullable(
    z.object({ ...evidenceFields, blockIndex: z.nullable(decimal) }),
    "The node's latest evidence, and the block that carried it",
  ),
  lastSignedBlock: z.nullable(decimal),
});

export const signer = named("Signer", "A key that signed blocks", {
  signer: hex,
  source: text,
  node: nullable(text, "The `host:port` of the node whose attestation evidence contains the key"),
  firstBlock: decimal,
  lastBlock: decimal,
  blockCount: decimal,
  mrEnclave: nullable(hex, "The measurement in the key's evidence"),
});

export const network = named(
  "Network",
  "The nodes and the block signers. Signers are listed most recent first",
  {
    nodes: z.array(networkNode),
    signers: z.array(signer),
  },
);

export const signedBlock = named("SignedBlock", "The signers of a block", {
  index: decimal,
  signatures: z.array(z.object({ source: text, signer: hex, node: z.nullable(text), signedAt: seconds })),
});

export const signedBlockPage = named("SignedBlockPage", "The signers of each block, newest first", {
  blocks: z.array(signedBlock),
  next,
});

export const error = named("Error", "The body of every error response", {
  error: z.object({
    code: described(text, "Such as `NotFound`, `InvalidParameter` or `TooManyListeners`"),
    message: text,
    parameter: z.exactOptional(described(text, "The name of the invalid parameter")),
  }),
});
