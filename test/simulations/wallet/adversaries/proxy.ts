/**
 * A proxy in front of Fog ledger. It lacks the report key, but can reuse anything that the key has signed, including blocks
 * of another chain. Forged contents are well-formed and concern the account, so the oracle notices if a wallet accepts them.
 */
import { concat, hexToBytes } from "@mobilecoin-ts/crypto";
import { type BlockContents, MAX_CONTENTS, signBlockContents } from "@mobilecoin-ts/fog";
import type { HeldResponse } from "@mobilecoin-ts/fog/client";
import { txOutCodec } from "@mobilecoin-ts/transaction";
import { NO_TIMESTAMP } from "../../../../packages/protocol/fog/src/key-image-messages.ts";
import { openOutput } from "../oracle/read-ledger.ts";
import { type Fault, FOLLOWING_FAULTS } from "../world/faults.ts";
import { COUNTERFEIT_COIN } from "../world/fixtures.ts";
import { CHAIN_ID, OTHER_SIGNER, REPORT_SIGNER } from "../world/report-signers.ts";
import type { World } from "../world/world.ts";

const SIGNATURE_LENGTH = 64;
const KEY_IMAGE_LENGTH = 32;

/** A genuine response to a request for the blocks from `start` on. */
interface Exchange {
  readonly world: World;
  readonly start: bigint;
  readonly response: HeldResponse;
}

type Attack = (exchange: Exchange) => Partial<HeldResponse>;

const addPayment = (contents: BlockContents): BlockContents => ({
  ...contents,
  cumulativeTxOutCount: contents.cumulativeTxOutCount + 1n,
  txOuts: [...contents.txOuts, txOutCodec.encode(COUNTERFEIT_COIN)],
});

const ATTACKS: Partial<Record<Fault, Readonly<Record<string, Attack>>>> = {
  alteredContents: {
    "adds a payment": (exchange) => alter(exchange, addPayment),
    "removes the outputs": (exchange) => alter(exchange, (contents) => ({ ...contents, txOuts: [] })),
    "adds spends": (exchange) =>
      alter(exchange, (contents) => ({ ...contents, keyImages: listKeyImages(exchange.world) })),
    "removes the spends": (exchange) => alter(exchange, (contents) => ({ ...contents, keyImages: [] })),
    "alters the times": (exchange) =>
      alter(exchange, (contents) => ({ ...contents, timestamp: 1n, spendTimestamp: 1n })),
  },
  inventedBlocks: {
    "invents blocks": ({ world, response: { blockCount, blocks } }) => {
      const empty = { ...readContents(world, blockCount - 1n), txOuts: [], keyImages: [] };
      const count = 1 + world.random.below(MAX_CONTENTS.blocks - 1);
      const invented = Array.from({ length: count }, (_, i) =>
        sign(blockCount + BigInt(i), empty, CHAIN_ID, OTHER_SIGNER),
      );
      return { blockCount: blockCount + BigInt(count), blocks: [...blocks, ...invented] };
    },
    "raises the count": ({ world, response }) => ({
      blockCount: response.blockCount + BigInt(1 + world.random.below(40)),
      blocks: world.random.pick([response.blocks, []]),
    }),
  },
  replayedContents: {
    "replays earlier blocks": (exchange) =>
      replace(exchange, (_, index) => {
        const earlier = BigInt(exchange.world.random.below(Number(index)));
        return sign(earlier, readContents(exchange.world, earlier));
      }),
    "sends another chain's blocks": (exchange) =>
      replace(exchange, (contents, index) => sign(index, addPayment(contents), "other")),
  },
  otherAuthority: {
    "signs under another authority": (exchange) => ({
      ...replace(exchange, (contents, index) => sign(index, addPayment(contents), CHAIN_ID, OTHER_SIGNER)),
      chain: OTHER_SIGNER.chain,
    }),
  },
  withheldContents: {
    "withholds the contents": ({ world }) => ({ blocks: [], hasContents: world.random.once(2) }),
    "withholds the certificates": () => ({ chain: [] }),
    "withholds the last block": ({ response }) => ({ blocks: response.blocks.slice(0, -1) }),
    "announces only the first block": ({ start, response }) => ({
      blockCount: start + 1n,
      blocks: response.blocks.slice(0, 1),
    }),
    "truncates the blocks": ({ world, response }) => ({
      blocks: response.blocks.map((block) => block.subarray(0, world.random.below(block.length))),
    }),
    "sends oversized blocks": (exchange) =>
      alter(exchange, (contents) => {
        const length = MAX_CONTENTS.bytes / KEY_IMAGE_LENGTH;
        return { ...contents, keyImages: Array.from({ length }, () => new Uint8Array(KEY_IMAGE_LENGTH)) };
      }),
  },
};

/** Returns the response that reaches a wallet that has requested the blocks from `start` on. */
export function forwardResponse(world: World, start: bigint, response: HeldResponse): HeldResponse {
  const fault = FOLLOWING_FAULTS.find((one) => one in ATTACKS && world.faults.occurs(one));
  if (fault === undefined) return response;
  const [name, attack] = world.random.pick(Object.entries(ATTACKS[fault] ?? {}));
  world.log("proxy", `${name} in the response for blocks ${start} to ${response.blockCount - 1n}`);
  return { ...response, ...attack({ world, start, response }) };
}

/** Changes each block's contents, and keeps its signature. */
function alter(
  exchange: Exchange,
  change: (contents: BlockContents) => BlockContents,
): Partial<HeldResponse> {
  return replace(exchange, (contents, index, signed) => {
    const encoded = sign(index, change(contents), CHAIN_ID, OTHER_SIGNER).subarray(SIGNATURE_LENGTH);
    return concat(signed.subarray(0, SIGNATURE_LENGTH), encoded);
  });
}

function replace(
  { world, start, response }: Exchange,
  forge: (contents: BlockContents, index: bigint, signed: Uint8Array) => Uint8Array,
): Partial<HeldResponse> {
  const blocks = response.blocks.map((signed, i) => {
    const index = start + BigInt(i);
    return forge(readContents(world, index), index, signed);
  });
  return { blocks };
}

function sign(
  index: bigint,
  contents: BlockContents,
  chainId = CHAIN_ID,
  signer = REPORT_SIGNER,
): Uint8Array {
  return signBlockContents({ chainId, index }, contents, signer.privateKey);
}

function readContents({ ledger }: World, index: bigint): BlockContents {
  const { firstTxOutIndex, outputs, keyImages, signedAt } = ledger.blocks[Number(index)]!;
  return {
    cumulativeTxOutCount: firstTxOutIndex + BigInt(outputs.length),
    txOuts: outputs.map((txOut) => txOutCodec.encode(txOut)),
    keyImages,
    timestamp: signedAt ?? NO_TIMESTAMP,
    spendTimestamp: NO_TIMESTAMP,
  };
}

/** Returns the key images of the account's first funds. A real proxy would see them in pending transactions. */
function listKeyImages({ plan }: World): Uint8Array[] {
  return plan.funds.flatMap((txOut) => openOutput(txOut)?.keyImage ?? []).map((hex) => hexToBytes(hex));
}
