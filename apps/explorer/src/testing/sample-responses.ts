import { bytesToHex } from "@mobilecoin-ts/crypto";
import { describeBlock } from "@mobilecoin-ts/explorer-api/block";
import type * as Api from "@mobilecoin-ts/explorer-api/types";
import { decodeArchiveBlock } from "@mobilecoin-ts/ledger";
import { sampleBlock } from "../verify/sample-block.ts";

/** Sample API responses for the main network. The block is real, and the rest is synthetic data of realistic size. */

const NEWEST = 1_276_883n;
const HOSTS = 10;
const MEASUREMENT = "207c9705bf640fdb960034595433ee1ff914f9154fbe4bc7fc8a97e912961e5c";
const SIGNER_OF_PROGRAM = "2c1a561c4ab64cbc04bfa445cdf7bed9b2ad6f6b04d38d3137f3622b29fdb30e";

/** Returns deterministic pseudorandom hex digits for `seed`. */
function hexOf(seed: number): Api.Hex {
  let state = seed * 2_654_435_761 + 1;
  return Array.from({ length: 64 }, () => {
    state = (state * 1_103_515_245 + 12_345) % 2_147_483_648;
    return ((state >> 12) & 15).toString(16);
  }).join("");
}

function nodeName(position: number): string {
  return `node${position}.prod.mobilecoinww.com:443`;
}

const now = Math.floor(Date.now() / 1_000);

function summary(index: bigint): Api.BlockSummary {
  const age = Math.abs(Number(NEWEST - index));
  return {
    index: `${index}`,
    id: hexOf(Number(index)),
    version: 3,
    time: `${now - 12 - age * 47}`,
    outputCount: 2 + ((age * 7) % 11),
    keyImageCount: 1 + ((age * 5) % 9),
    mintCount: age % 9 === 4 ? 1 : 0,
    mintConfigCount: age === 13 ? 1 : 0,
    burnCount: age % 11 === 6 ? 2 : 0,
  };
}

export const blockPage: Api.BlockPage = {
  blocks: Array.from({ length: 25 }, (_, i) => summary(NEWEST - BigInt(i))),
  next: `${NEWEST - 24n}`,
};

export const nextBlock: Api.BlockSummary = { ...summary(NEWEST + 1n), time: `${now}` };

export const status: Api.Status = {
  chainId: "main",
  blockCount: `${NEWEST + 1n}`,
  lastBlock: summary(NEWEST),
  outputCount: "3827544",
  keyImageCount: "2551690",
  freshness: {
    state: "current",
    ledgerBlockCount: `${NEWEST + 1n}`,
    networkBlockCount: `${NEWEST + 1n}`,
    heardAt: `${now}`,
  },
  sources: [],
};

const sample = sampleBlock();
const data = decodeArchiveBlock(sample.bytes);

export const block: Api.Block = {
  ...describeBlock(data),
  time: `${data.signature?.signedAt}`,
  fees: [{ tokenId: "0", value: "800000000" }],
  signatures: [{ ...data.signature!, source: "node 1" }, ...sample.signatures].map((signature, i) => ({
    source: `https://ledger.mobilecoinww.com/node${i + 1}.prod.mobilecoinww.com/`,
    signer: bytesToHex(signature.signer),
    signature: bytesToHex(signature.signature),
    signedAt: `${signature.signedAt}`,
    isValid: true,
    node: nodeName(i + 1),
  })),
  metadata: [],
  violations: [],
  isComplete: true,
};

const governors: Api.SignerSet = { threshold: 2, keys: [hexOf(31), hexOf(32), hexOf(33)], sets: [] };

/** A block that contains a mint, a burn and a mint configuration. */
export const mintingBlock: Api.Block = {
  ...block,
  outputs: block.outputs.map((output, i) => ({
    ...output,
    purpose: (["mint", "burn", "fee"] as const)[i] ?? null,
  })),
  mints: [
    {
      amount: { tokenId: "1", value: "123456789012345678" },
      viewPublicKey: hexOf(1),
      spendPublicKey: hexOf(2),
      nonce: hexOf(3) + hexOf(4),
      tombstoneBlock: "1276980",
      signatures: [hexOf(5) + hexOf(6), hexOf(7) + hexOf(8)],
      outputPublicKey: block.outputs[0]!.publicKey,
    },
  ],
  burns: [
    {
      outputIndex: block.outputs[1]!.index,
      publicKey: block.outputs[1]!.publicKey,
      amount: { tokenId: "1", value: "250000000" },
      memo: { kind: "burnRedemption", payload: `0001${hexOf(9)}${hexOf(10)}`, text: "Order 4711" },
    },
  ],
  mintConfigs: [
    {
      tokenId: "1",
      configs: [
        {
          mintLimit: "5000000000000",
          signers: {
            threshold: 2,
            keys: [hexOf(11), hexOf(12)],
            sets: [{ threshold: 1, keys: [hexOf(13), hexOf(14)], sets: [] }],
          },
        },
      ],
      totalMintLimit: "10000000000000",
      nonce: hexOf(15) + hexOf(16),
      tombstoneBlock: "1276990",
      signatures: [hexOf(17) + hexOf(18)],
      governors,
    },
  ],
};

const eUSD: Api.Token = {
  tokenId: "1",
  symbol: "eUSD",
  decimals: 6,
  origin: "0",
  minted: "4961483000000",
  burned: "1250420000000",
  supply: "3711063000000",
  mintCount: "84",
  burnCount: "31",
  minting: {
    sinceBlock: "886602",
    totalMintLimit: "20000000000000",
    minted: "4961483000000",
    left: "15038517000000",
    configs: [
      {
        mintLimit: "10000000000000",
        minted: "4961483000000",
        left: "5038517000000",
        signers: { threshold: 4, keys: [21, 22, 23, 24, 25].map(hexOf), sets: [] },
      },
      {
        mintLimit: "20000000000000",
        minted: "0",
        left: "15038517000000",
        signers: { threshold: 2, keys: [hexOf(26), hexOf(27)], sets: [governors] },
      },
    ],
  },
};

export const tokens: Api.TokenList = {
  tokens: [
    {
      tokenId: "0",
      symbol: "MOB",
      decimals: 12,
      origin: "250000000000000000000",
      minted: "0",
      burned: "12500000000",
      supply: "249999999987500000000",
      mintCount: "0",
      burnCount: "2",
      minting: null,
    },
    eUSD,
    {
      tokenId: "8192",
      symbol: null,
      decimals: null,
      origin: "0",
      minted: "1000",
      burned: "0",
      supply: "1000",
      mintCount: "1",
      burnCount: "0",
      minting: null,
    },
  ],
};

export const token = eUSD;

/** A supply that grows through mints, with occasional burns. */
export const tokenSeries: Api.TokenSeries = {
  points: Array.from({ length: 60 }, (_, i) => {
    const minted = BigInt(i + 1) * 82_691_383_333n;
    const burned = BigInt(Math.floor(i / 5)) * 113_674_545_454n;
    return {
      blockIndex: `${886_700n + BigInt(i) * 6_500n + BigInt((i * 7919) % 3_000)}`,
      time: `${now - (60 - i) * 500_000}`,
      minted: `${minted}`,
      burned: `${burned}`,
      supply: `${minted - burned}`,
    };
  }),
};

export const tokenHistory: Api.TokenHistory = {
  events: Array.from({ length: 12 }, (_, i) => ({
    position: `${115 - i}`,
    kind: i === 7 ? "mintConfig" : i % 3 === 1 ? "burn" : "mint",
    blockIndex: `${NEWEST - BigInt(i) * 4_021n}`,
    time: `${now - i * 190_000}`,
    amount: i === 7 ? null : `${(i + 1) * 25_000_500_000}`,
    minted: "4961483000000",
    burned: "1250420000000",
  })),
  next: "103",
};

const SPAN = 12_900n;

export const chainSeries: Api.ChainSeries = {
  spans: Array.from({ length: 99 }, (_, i) => ({
    firstBlock: `${BigInt(i) * SPAN}`,
    lastBlock: `${i === 98 ? NEWEST : BigInt(i + 1) * SPAN - 1n}`,
    startTime: `${now - (99 - i) * 600_000}`,
    endTime: `${now - (98 - i) * 600_000}`,
    version: i < 60 ? 0 : i < 80 ? 2 : 3,
    outputCount: `${20_000 + ((i * 7919) % 30_000)}`,
    keyImageCount: `${12_000 + ((i * 7907) % 20_000)}`,
    fees: [
      { tokenId: "0", value: `${(4_000 + Number.parseInt(hexOf(i).slice(20, 23), 16)) * 400_000_000}` },
      ...(i < 70 ? [] : [{ tokenId: "1", value: `${Number.parseInt(hexOf(i).slice(30, 35), 16)}` }]),
    ],
  })),
};

export const blockVersions: Api.BlockVersions = {
  versions: [
    { version: 0, firstBlock: "0", time: null },
    { version: 2, firstBlock: "886600", time: `${now - 70_000_000}` },
    { version: 3, firstBlock: "1180000", time: `${now - 9_000_000}` },
  ],
};

export const network: Api.Network = {
  nodes: Array.from({ length: HOSTS }, (_, i): Api.NetworkNode => {
    const others = Array.from({ length: HOSTS }, (_, other) => other + 1).filter((other) => other !== i + 1);
    return {
      node: nodeName(i + 1),
      name: null,
      nodeKey: hexOf(100 + i),
      quorumSet: {
        threshold: 7,
        members: others.map((other) => ({ kind: "node", node: nodeName(other), nodeKey: hexOf(99 + other) })),
      },
      isReachable: i !== 7,
      heardAt: i === 7 ? `${now - 1_500}` : `${now}`,
      progress: {
        blockCount: `${i === 4 ? NEWEST - 210n : i === 7 ? NEWEST - 28n : NEWEST + 1n}`,
        lastSlot: `${NEWEST}`,
        phase: i % 3 === 0 ? "externalize" : "nominate",
        isBehind: i === 4,
        isForked: false,
        blockVersion: 3,
        minimumFees: [{ tokenId: "0", value: "400000000" }],
      },
      evidence:
        i === 7
          ? null
          : {
              kind: "dcap",
              mrEnclave: MEASUREMENT,
              mrSigner: SIGNER_OF_PROGRAM,
              productId: 1,
              securityVersion: 10,
              isDebug: false,
              signer: hexOf(200 + i),
              blockIndex: `${NEWEST}`,
            },
      lastSignedBlock: `${NEWEST}`,
    };
  }),
  signers: Array.from({ length: HOSTS }, (_, i) => ({
    signer: hexOf(200 + i),
    source: `https://ledger.mobilecoinww.com/node${i + 1}.prod.mobilecoinww.com/`,
    node: nodeName(i + 1),
    firstBlock: "1180000",
    lastBlock: `${i === 7 ? NEWEST - 31n : NEWEST}`,
    blockCount: `${96_883 - i * 13}`,
    mrEnclave: MEASUREMENT,
  })),
};

export const signedBlocks: Api.SignedBlockPage = {
  blocks: Array.from({ length: 12 }, (_, row) => ({
    index: `${NEWEST - BigInt(row)}`,
    signatures: Array.from({ length: HOSTS }, (_, i) => i)
      .filter((i) => i !== 7 && !(i === 4 && row < 3))
      .map((i) => ({
        source: `https://ledger.mobilecoinww.com/node${i + 1}.prod.mobilecoinww.com/`,
        signer: hexOf(200 + i),
        node: nodeName(i + 1),
        signedAt: `${now - row * 47}`,
      })),
  })),
  next: `${NEWEST - 11n}`,
};

export const search: Api.SearchAnswer = {
  understood: "1276883",
  results: [
    { kind: "block", by: "index", blockIndex: "1276883" },
    { kind: "output", by: "targetKey", blockIndex: "9", outputIndex: "40", publicKey: hexOf(1) },
    { kind: "keyImage", by: "keyImage", blockIndex: "1002003" },
  ],
};
