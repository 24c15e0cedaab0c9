import { AccountKey } from "@mobilecoin-ts/account";
import {
  blockVersion,
  createTxOut,
  fakeFogHint,
  membershipProofCodec,
  txOutCodec,
} from "@mobilecoin-ts/transaction";
import { beforeEach, expect, test } from "vitest";
import { getOutputsRequestCodec, getOutputsResponseCodec, OUTPUT_CODES } from "../output-messages.ts";
import { MemoryLedgerService } from "../testing/index.ts";
import type { EnclaveCall } from "./enclave-call.ts";
import { provenTxOuts } from "./proven-tx-outs.ts";

const recipient = AccountKey.fromRootEntropy(new Uint8Array(32)).defaultSubaddress;
const output = () =>
  createTxOut({
    blockVersion: blockVersion(4),
    amount: { value: 1n, tokenId: 0n },
    recipient,
    eFogHint: fakeFogHint(),
  }).txOut;

let ledger: MemoryLedgerService;

beforeEach(() => {
  ledger = new MemoryLedgerService();
  ledger.append([output(), output(), output()]);
});

test("returns outputs in the requested order, but queries them in an order that reveals nothing", async () => {
  const requests: (readonly bigint[])[] = [];
  const call: EnclaveCall = async (request) => {
    requests.push(getOutputsRequestCodec.decode(request.plaintext).indices);
    return ledger.services.getOutputs(request);
  };
  const found = await provenTxOuts(call, [2n, 0n, 1n, 2n]);
  expect(found.map(({ index, proof }) => [index, proof.index])).toEqual([
    [2n, 2n],
    [0n, 0n],
    [1n, 1n],
    [2n, 2n],
  ]);
  expect(requests).toEqual([[0n, 1n, 2n]]);
});

test("retries until all proofs refer to the same ledger state", async () => {
  const before = await ledger.client.provenTxOuts([0n]);
  ledger.append([output()]);
  let calls = 0;
  const call: EnclaveCall = async (request) => {
    const response = getOutputsResponseCodec.decode(await ledger.services.getOutputs(request));
    const [first, ...others] = response.results;
    const old = { ...first!, proof: before[0]!.proof };
    return getOutputsResponseCodec.encode(
      ++calls < 3 ? { ...response, results: [old, ...others] } : response,
    );
  };
  const found = await provenTxOuts(call, [0n, 1n]);
  expect([calls, ...found.map(({ proof }) => proof.highestIndex)]).toEqual([3, 3n, 3n]);
  calls = -9;
  await expect(provenTxOuts(call, [0n, 1n])).rejects.toMatchObject({ code: "Behind" });
});

test("rejects outputs that do not exist yet or do not match their proofs", async () => {
  await expect(ledger.client.provenTxOuts([0n, 3n])).rejects.toMatchObject({ code: "Behind" });
  const [other] = await ledger.client.provenTxOuts([1n]);
  const swapped: EnclaveCall = async (request) => {
    const response = getOutputsResponseCodec.decode(await ledger.services.getOutputs(request));
    const results = response.results.map((result) => ({ ...result, output: other!.txOut }));
    return getOutputsResponseCodec.encode({ ...response, results });
  };
  await expect(provenTxOuts(swapped, [0n])).rejects.toMatchObject({ code: "BadAnswer" });
  const garbage: EnclaveCall = async () => Uint8Array.of(1, 2, 3);
  await expect(provenTxOuts(garbage, [0n])).rejects.toMatchObject({ code: "BadAnswer" });
  await expect(ledger.client.provenTxOuts(Array.from({ length: 2001 }, (_, i) => BigInt(i)))).rejects.toThrow(
    RangeError,
  );
});

test("finds a sent output by its public key", async () => {
  const created = output();
  ledger.append([created]);
  expect(await ledger.client.findTxOuts([output().publicKey, created.publicKey])).toEqual({
    blockCount: 2n,
    blockIndices: [undefined, 1n],
  });
});

test("rejects a low output count in the same way, whichever outputs are requested or missing", async () => {
  const errors = await Promise.all(
    [[0n], [0n, 3n], [4n, 9n]].map((indices) =>
      ledger.client.provenTxOuts(indices, { minTxOutCount: 10n }).then(() => "accepted", String),
    ),
  );
  expect(errors).toEqual(Array(3).fill(expect.stringContaining("reports 3 outputs")));
  const understated: EnclaveCall = async (request) => {
    const response = getOutputsResponseCodec.decode(await ledger.services.getOutputs(request));
    return getOutputsResponseCodec.encode({ ...response, txOutCount: 2n });
  };
  await expect(provenTxOuts(understated, [2n])).rejects.toMatchObject({ code: "Behind" });
  await expect(provenTxOuts(understated, [1n], { minTxOutCount: 2n })).resolves.toHaveLength(1);
});

test("accepts fixed-width varints and unknown padding fields at every level", async () => {
  const join = (...parts: Uint8Array[]) => Uint8Array.from(parts.flatMap((part) => [...part]));
  const fixedWidth = (value: number) =>
    Uint8Array.of(0x80 | value, 0x80 | (value >> 7), 0x80 | (value >> 14), 0);
  const field = (number: number, ...parts: Uint8Array[]) => {
    const body = join(...parts);
    return join(Uint8Array.of((number << 3) | 2), fixedWidth(body.length), body);
  };
  const varint = (number: number, value: number) => join(Uint8Array.of(number << 3), fixedWidth(value));
  const padding = field(15, new Uint8Array(9));
  const expected = await ledger.client.provenTxOuts([0n]);
  const { txOut, proof } = expected[0]!;
  const result = field(
    1,
    Uint8Array.of((2 << 3) | 5, OUTPUT_CODES.exists, 0, 0, 0),
    field(3, txOutCodec.encode(txOut), padding),
    field(4, varint(1, 0), membershipProofCodec.encode(proof), padding),
    padding,
  );
  const padded: EnclaveCall = async () => join(result, varint(2, 1), varint(3, 3));
  expect(await provenTxOuts(padded, [0n], { minTxOutCount: 3n })).toEqual(expected);
});
