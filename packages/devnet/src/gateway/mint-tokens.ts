import { existsSync } from "node:fs";
import type { PublicAddress } from "@mobilecoin-ts/account";
import {
  ConsensusNodeClient,
  defaultMintTombstone,
  type MintTransaction,
  mintConfigTxPrefix,
  mintTxPrefix,
  signMintTransaction,
} from "@mobilecoin-ts/consensus";
import { decodeEd25519PrivateDer, decodePem, ed25519PublicKey } from "@mobilecoin-ts/crypto";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { sleep } from "@mobilecoin-ts/runtime";
import { grpcTransport } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { DevnetError } from "../error.ts";
import { DEVNET_CHAIN_ID } from "../plan/network-file.ts";
import { clientResponderId } from "../plan/network-plan.ts";
import type { NodePlan } from "../plan/plan-types.ts";
import { governorKeyFile } from "../plan/tokens-file.ts";

/**
 * The amount to mint at a time, and the total limit of each mint configuration, in the token's smallest unit. These
 * amounts are enough for years of use.
 */
const AMOUNT = 10n ** 15n;
const LIMIT = 10n ** 18n;

/** The polling interval while waiting for a proposal to reach a block, in milliseconds. */
const POLL_INTERVAL_MS = 20;

/**
 * Mints a local network's token to a non-Fog address, using the governor's key. If no mint configuration allows the
 * mint, this function installs a new configuration, replacing any existing one.
 *
 * @throws DevnetError `NoToken` if the network has no governor for the token, or if the network's block version does
 * not support the token.
 */
export async function mintTokens(
  node: NodePlan,
  dataDir: string,
  tokenId: bigint,
  { viewPublicKey, spendPublicKey }: PublicAddress,
): Promise<void> {
  const file = governorKeyFile(dataDir, tokenId);
  if (!existsSync(file)) throw new DevnetError("NoToken", `this network has no token ${tokenId}`);
  const seed = decodeEd25519PrivateDer(decodePem("PRIVATE KEY", readTextFile(file)));
  const uri = new ServiceUri("consensusClient", `insecure-mc://${clientResponderId(node)}/`);
  const transport = grpcTransport(uri, { chainId: DEVNET_CHAIN_ID });
  try {
    const client = new ConsensusNodeClient(transport);
    const tombstoneBlock = defaultMintTombstone((await client.lastBlockInfo()).index);
    const mint = (): MintTransaction => {
      const request = { tokenId, amount: AMOUNT, viewPublicKey, spendPublicKey, tombstoneBlock };
      return signMintTransaction(
        { kind: "mintTx", tx: { prefix: mintTxPrefix(request), signature: [] } },
        seed,
      );
    };
    if ((await putInBlock(client, mint())) === undefined) return;
    const signerSet = { individualSigners: [ed25519PublicKey(seed)], multiSigners: [], threshold: 1 };
    const configs = [{ tokenId, signerSet, mintLimit: LIMIT }];
    const prefix = mintConfigTxPrefix({
      tokenId,
      configs,
      totalMintLimit: LIMIT,
      tombstoneBlock,
      nonce: undefined,
    });
    const config = signMintTransaction({ kind: "mintConfigTx", tx: { prefix, signature: [] } }, seed);
    const rejection = (await putInBlock(client, config)) ?? (await putInBlock(client, mint()));
    if (rejection !== undefined) {
      throw new DevnetError(
        "NoToken",
        `token ${tokenId} cannot be minted here: the network rejected it with ${rejection}`,
      );
    }
  } finally {
    transport.close();
  }
}

/** Proposes a transaction repeatedly until it is in a block. Returns the reason if it is rejected. */
async function putInBlock(
  client: ConsensusNodeClient,
  transaction: MintTransaction,
): Promise<string | undefined> {
  for (;;) {
    const result = await client.propose(transaction);
    // Each transaction has a fresh random nonce, so a used nonce means that this transaction is already in a block.
    if (result.kind === "refused") return result.reason === "NonceAlreadyUsed" ? undefined : result.reason;
    await sleep(POLL_INTERVAL_MS);
  }
}
