/**
 * Passes encoded transactions through a consensus enclave's program. `--against` also copies this file into the other
 * commit, so it may import only modules that exist there.
 */
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { type Block, blockCodec, blockContentsCodec } from "@mobilecoin-ts/ledger";
import {
  type BlockVersion,
  type FeeMap,
  type Tx,
  type TxOutMembershipElement,
  type TxOutMembershipProof,
  txCodec,
  txHash,
  txPrefixHash,
} from "@mobilecoin-ts/transaction";
import type { ConsensusProgramOptions } from "../../../packages/node/consensus/src/enclave/consensus-program.ts";
import { handlersOf } from "../../../packages/node/consensus/src/enclave/handlers.ts";
import { TEST_INIT, TestProgram } from "../../../packages/node/consensus/src/testing/test-program.ts";

/** The ledger state that the host presents to the enclave. */
export interface HostState {
  readonly parent: Block;
  readonly rootProof: TxOutMembershipProof;
  readonly rootElement: TxOutMembershipElement;
}

export interface EnclaveCase {
  readonly blockVersion: BlockVersion;
  readonly fees: FeeMap;
  /** The encoded transactions, which are validated in one batch. */
  readonly txs: readonly Uint8Array[];
  readonly atValidation: HostState;
  readonly atFormation: HostState;
}

/** The result of each step, as JSON. A failed step has an `error` field. */
export type Observation = ReadonlyMap<string, string>;

export type Observer = (input: EnclaveCase) => Promise<Observation>;

type Enclave = Awaited<ReturnType<typeof startEnclave>>;

async function startEnclave({ blockVersion, fees }: EnclaveCase, options: Partial<ConsensusProgramOptions>) {
  const init = { config: { ...TEST_INIT.config, blockVersion, fees } };
  const [node, peer] = [await TestProgram.start(init, options), await TestProgram.start(init, options)];
  return {
    calls: handlersOf(node.program),
    client: node.client(),
    peerCalls: handlersOf(peer.program),
    channelId: node.connect(TEST_INIT.peerResponderId, peer),
  };
}

/** Returns an observer that starts one enclave program per block version. `decode` is for the hashing step only. */
export function createObserver(
  options: Partial<ConsensusProgramOptions> = {},
  decode: (bytes: Uint8Array) => Tx = (bytes) => txCodec.decode(bytes),
): Observer {
  const enclaves = new Map<BlockVersion, Enclave>();
  return async (input) => {
    const enclave = enclaves.get(input.blockVersion) ?? (await startEnclave(input, options));
    enclaves.set(input.blockVersion, enclave);
    return observe(enclave, input, decode);
  };
}

async function observe(
  { calls, client, peerCalls, channelId }: Enclave,
  { txs, atValidation, atFormation }: EnclaveCase,
  decode: (bytes: Uint8Array) => Tx,
): Promise<Observation> {
  const observation = new Map<string, string>();
  const step = async <T>(name: string, run: () => T | Promise<T>): Promise<T | undefined> => {
    try {
      const result = await run();
      observation.set(name, JSON.stringify(result, toComparable));
      return result;
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      observation.set(name, JSON.stringify({ error: String(error), ...error }, toComparable));
      return undefined;
    }
  };

  const proposed = [];
  for (const [i, bytes] of txs.entries()) {
    await step(`hashing ${i}`, () => {
      const tx = decode(bytes);
      return { hash: txHash(tx), prefixHash: txPrefixHash(tx.prefix) };
    });
    const context = await step(`intake ${i}`, () => calls.clientTxPropose(client.encryptBytes(bytes)));
    if (context !== undefined) proposed.push(context);
  }
  const batch = {
    blockIndex: atValidation.parent.index,
    txs: proposed.map(({ locallyEncryptedTx, highestIndices }) => ({
      locallyEncryptedTx,
      proofs: highestIndices.map(() => atValidation.rootProof),
    })),
  };
  const outcomes = await step("validation", () => calls.txsAreWellFormed(batch));
  const accepted = (outcomes ?? []).filter((outcome) => outcome.kind === "wellFormed");
  if (accepted.length === 0) return observation;

  await step("relay", async () => {
    const encryptedTxs = accepted.map(({ wellFormedEncryptedTx }) => wellFormedEncryptedTx);
    const message = await calls.txsForPeer({ encryptedTxs, aad: new Uint8Array(0), channelId });
    return { length: message.data.length, ...(await peerCalls.peerTxPropose(message)) };
  });
  await step("block", async () => {
    const { block, contents } = await calls.formBlock({
      parent: atFormation.parent,
      rootElement: atFormation.rootElement,
      transactions: accepted.map(({ wellFormedEncryptedTx, context }) => ({
        wellFormedEncryptedTx,
        proofs: context.highestIndices.map(() => atFormation.rootProof),
      })),
      mintConfigTxs: [],
      mintTxs: [],
    });
    return { block: blockCodec.encode(block), contents: blockContentsCodec.encode(contents) };
  });
  return observation;
}

/** Converts a value for JSON. It sorts fields, and omits ciphertexts because each enclave has different keys. */
function toComparable(key: string, value: unknown): unknown {
  if (key.endsWith("EncryptedTx")) return undefined;
  if (typeof value === "bigint") return String(value);
  if (value instanceof Uint8Array) return bytesToHex(value);
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}
