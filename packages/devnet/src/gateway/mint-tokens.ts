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
import { DEVNET_CHAIN_ID } from "../network-file.ts";
import { clientResponderId, type NodePlan } from "../network-plan.ts";
import { governorKeyFile } from "../tokens-file.ts";

/** Smallest units that are minted at a time, and in all under one configuration: enough for years. */
const AMOUNT = 10n ** 15n;
const LIMIT = 10n ** 18n;

/** Between looks at whether a block has what was proposed, milliseconds. */
const POLL_INTERVAL_MS = 20;

/**
 * Mints a token of a local network for an address without Fog, by the key of its governor. Where no configuration allows that,
 * one is put in force, in the place of any other.
 *
 * @throws DevnetError `NoToken` where the network has no such governor or its blocks hold no such token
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
    const refused = (await putInBlock(client, config)) ?? (await putInBlock(client, mint()));
    if (refused !== undefined) {
      throw new DevnetError(
        "NoToken",
        `token ${tokenId} cannot be minted here: the network answers ${refused}`,
      );
    }
  } finally {
    transport.close();
  }
}

/** Proposes until a block holds it; gives the reason where it is refused. */
async function putInBlock(
  client: ConsensusNodeClient,
  transaction: MintTransaction,
): Promise<string | undefined> {
  for (;;) {
    const answer = await client.propose(transaction);
    // Its nonce is drawn anew for each, so nobody else can have used it.
    if (answer.kind === "refused") return answer.reason === "NonceAlreadyUsed" ? undefined : answer.reason;
    await sleep(POLL_INTERVAL_MS);
  }
}
