import { AccountKey } from "@mobilecoin-ts/account";
import { createDevelopmentRoot, distinguishedName, parseCertificate } from "@mobilecoin-ts/attestation";
import { der, extension } from "@mobilecoin-ts/attestation/internal";
import { bytesToHex, concat, ed25519PublicKey, ed25519VerifyStrict, hexToBytes } from "@mobilecoin-ts/crypto";
import { blockVersion, createTxOut, ENCRYPTED_FOG_HINT_LENGTH, txOutCodec } from "@mobilecoin-ts/transaction";
import { expect, test } from "vitest";
import { type BlockContents, MAX_CONTENTS, signBlockContents } from "../block-contents.ts";
import { isReportListSigned, reportListDigest, signReportList } from "../report-list.ts";
import { MemoryReports } from "../testing/index.ts";
import { ContentsVerifier, type HeldResponse } from "./contents-verifier.ts";

const reports = await MemoryReports.create();
const otherFog = await MemoryReports.create();
const { chain, privateKey } = reports.signer;

const { txOut } = createTxOut({
  blockVersion: blockVersion(4),
  amount: { value: 1n, tokenId: 0n },
  recipient: AccountKey.random().defaultSubaddress,
  eFogHint: new Uint8Array(ENCRYPTED_FOG_HINT_LENGTH),
});
const contents: BlockContents = {
  cumulativeTxOutCount: 10n,
  txOuts: [txOutCodec.encode(txOut)],
  keyImages: [new Uint8Array(32).fill(1)],
  timestamp: 7n,
  spendTimestamp: 6n,
};

const sign = (index: bigint, change: Partial<BlockContents> = {}, chainId = "test", key = privateKey) =>
  signBlockContents({ chainId, index }, { ...contents, ...change }, key);
const signRange = (count: number) => Array.from({ length: count }, (_, i) => sign(5n + BigInt(i)));
const respond = (blocks: readonly Uint8Array[], change: Partial<HeldResponse> = {}): HeldResponse => ({
  blockCount: 5n + BigInt(blocks.length),
  hasContents: true,
  blocks,
  chain,
  ...change,
});
const createVerifier = (time?: () => Date) =>
  new ContentsVerifier({
    chainId: "test",
    authoritySpki: reports.fogAt("").authoritySpki,
    ...(time && { time }),
  });

test("returns signed blocks, and needs the chain only once", () => {
  const verifier = createVerifier();
  expect(verifier.hasChain).toBe(false);
  const { keyImages } = contents;
  const block = {
    index: 5n,
    firstTxOutIndex: 9n,
    outputs: [txOut],
    keyImages,
    timestamp: 7n,
    spendTimestamp: 6n,
  };
  expect(verifier.verify(5n, respond([sign(5n)]))).toEqual([block]);
  expect(verifier.hasChain).toBe(true);
  expect(verifier.verify(5n, respond(signRange(MAX_CONTENTS.blocks), { chain: [] }))).toHaveLength(
    MAX_CONTENTS.blocks,
  );
});

test.for<[string, HeldResponse]>([
  ["no blocks", respond([])],
  ["no chain", respond([sign(5n)], { chain: [] })],
  ["an oversized chain", respond([sign(5n)], { chain: [...chain, new Uint8Array(32 * 1024)] })],
  ["a damaged chain", respond([sign(5n)], { chain: [Uint8Array.of(1)] })],
  [
    "another authority",
    respond([sign(5n, {}, "test", otherFog.signer.privateKey)], { chain: otherFog.signer.chain }),
  ],
  [
    "another authority's leaf before the root",
    respond([sign(5n, {}, "test", otherFog.signer.privateKey)], {
      chain: [otherFog.signer.chain[0]!, chain[1]!],
    }),
  ],
  ["another key", respond([sign(5n, {}, "test", otherFog.signer.privateKey)])],
  ["another chain id", respond([sign(5n, {}, "main")])],
  ["another index", respond([sign(4n)])],
  ["a repeated block", respond([sign(5n), sign(5n)])],
  ["a higher count", respond([sign(5n)], { blockCount: 7n })],
  ["a lower count", respond(signRange(2), { blockCount: 6n })],
  ["an added field", respond([concat(sign(5n), Uint8Array.of(0x08, 0x0b))])],
  ["a truncated signature", respond([sign(5n).subarray(0, 63)])],
  ["a malformed output", respond([sign(5n, { txOuts: [Uint8Array.of(0xff)] })])],
  ["more outputs than the ledger", respond([sign(5n, { cumulativeTxOutCount: 0n })])],
  ["too many blocks", respond(signRange(MAX_CONTENTS.blocks + 1))],
  [
    "too many bytes",
    respond([sign(5n, { keyImages: Array(MAX_CONTENTS.bytes / 32).fill(new Uint8Array(32)) })]),
  ],
])("rejects a response with %s", ([, response]) => {
  expect(createVerifier().verify(5n, response)).toBeUndefined();
});

test.for([
  ["no special purpose", {}, true],
  ["the purpose of an authority", { pathLength: 0 }, false],
  [
    "a TLS purpose",
    { extensions: [extension("2.5.29.37", der.sequence(der.oid("1.3.6.1.5.5.7.3.1")))] },
    false,
  ],
] as const)("checks a signing certificate with %s", async ([, purpose, isAccepted]) => {
  const authority = await createDevelopmentRoot({ now: new Date() });
  const { der: root, spki, notBefore, notAfter } = parseCertificate(authority.root.der);
  const subject = distinguishedName("leaf");
  const publicKey = ed25519PublicKey(privateKey);
  const leaf = authority.issue({
    serial: Uint8Array.of(1),
    subject,
    publicKey,
    notBefore,
    notAfter,
    ...purpose,
  });
  const verifier = new ContentsVerifier({ chainId: "test", authoritySpki: spki });
  expect(verifier.verify(5n, respond([sign(5n)], { chain: [leaf, root] })) !== undefined).toBe(isAccepted);
});

test("signs the digest that an independent implementation computed", () => {
  const signed = signBlockContents(
    { chainId: "test", index: 5n },
    { ...contents, txOuts: [], spendTimestamp: 7n },
    privateKey,
  );
  const digest = hexToBytes("14ca3ed046f4849bde4ca78d401e778dd286ec3ea4f1ceb53b7f1638dae780e7");
  expect(bytesToHex(signed.subarray(64))).toBe(`080a1a20${"01".repeat(32)}20072807`);
  expect(ed25519VerifyStrict(ed25519PublicKey(privateKey), digest, signed.subarray(0, 64))).toBe(true);
});

test("needs the chain again after an invalid signature, but not after a block without contents", () => {
  const verifier = createVerifier();
  verifier.verify(5n, respond([sign(5n)]));
  verifier.verify(5n, respond([], { blockCount: 6n, chain: [] }));
  expect(verifier.hasChain).toBe(true);
  verifier.verify(5n, respond([sign(5n, {}, "test", otherFog.signer.privateKey)], { chain: [] }));
  expect(verifier.hasChain).toBe(false);
});

test("rejects blocks once the chain has expired", () => {
  let time = new Date();
  const verifier = createVerifier(() => time);
  expect(verifier.verify(5n, respond([sign(5n)]))).toHaveLength(1);
  time = new Date("2200-01-01");
  expect(verifier.verify(5n, respond([sign(5n)], { chain: [] }))).toBeUndefined();
});

test("the signatures of reports and blocks are not interchangeable", () => {
  const list = signReportList([], chain, privateKey);
  for (const body of [new Uint8Array(0), reportListDigest([])])
    expect(createVerifier().verify(5n, respond([concat(list.signature, body)]))).toBeUndefined();
  const signature = sign(5n).subarray(0, 64);
  expect(isReportListSigned({ ...list, signature }, ed25519PublicKey(privateKey))).toBe(false);
});
