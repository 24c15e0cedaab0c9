/** Calls the public routes of the devnet that serves the page. Every function throws if its request fails. */
import { responses } from "@mobilecoin-ts/explorer-api/schemas";
import { array, looseObject, optional, type output, parse, string } from "zod/mini";

const TIMEOUT_MS = 10_000;
const DESCRIPTION = looseObject({ consensus: array(string()) });
/** The faucet responds only after its payment is in a block. */
const FAUCET_TIMEOUT_MS = 120_000;
const FAUCET_PROBLEM = looseObject({ field: optional(string()), text: string() });
const FAUCET_RESPONSE = looseObject({ problem: optional(FAUCET_PROBLEM) });
const INGEST_GAUGE = /^fog_ingest_gauge\{[^}]*op="last_processed_block_index"[^}]*\} (\d+)$/m;

export interface Description {
  /** A value that changes if another network takes this one's place. */
  readonly identity: string;
  readonly validatorCount: number;
}

/** The public facts about an output and its block. Keys and the hint are in hex. */
export interface PublicOutput {
  readonly blockIndex: string;
  readonly publicKey: string;
  readonly targetKey: string;
  readonly maskedAmount?: string | undefined;
  readonly fogHint: string;
  readonly signatureCount: number;
  /** Whether every validator's ledger has the block, so that no more signatures will appear. */
  readonly isComplete: boolean;
}

async function get(path: string): Promise<Response> {
  const response = await fetch(path, { cache: "no-store", signal: AbortSignal.timeout(TIMEOUT_MS) });
  if (!response.ok) throw new Error(`${path} returned HTTP status ${response.status}`);
  return response;
}

async function getJson(path: string): Promise<unknown> {
  return (await get(path)).json();
}

export async function readDescription(): Promise<Description> {
  const network = parse(DESCRIPTION, await getJson("/network.json"));
  // `asOf` is the current date.
  return { identity: JSON.stringify({ ...network, asOf: "" }), validatorCount: network.consensus.length };
}

export async function readBlockCount(): Promise<bigint> {
  return BigInt(parse(responses.status, await getJson("/api/v1/status")).blockCount);
}

/** Returns the output with this public key, or undefined if no block contains it yet. */
export async function findOutput(publicKey: string): Promise<PublicOutput | undefined> {
  const [found] = parse(responses.search, await getJson(`/api/v1/search?q=${publicKey}`)).results;
  if (found === undefined) return undefined;
  const { blockIndex } = found;
  const { outputs, signatures, isComplete } = parse(
    responses.block,
    await getJson(`/api/v1/blocks/${blockIndex}`),
  );
  const output = outputs.find((candidate) => candidate.publicKey === publicKey);
  if (output === undefined) return undefined;
  const { targetKey, maskedAmount, fogHint } = output;
  const signatureCount = signatures.filter(({ isValid }) => isValid).length;
  return {
    blockIndex,
    publicKey,
    targetKey,
    maskedAmount: maskedAmount?.value,
    fogHint,
    signatureCount,
    isComplete,
  };
}

/** Returns whether Fog ingest has processed a block. */
export async function isIngested(blockIndex: bigint): Promise<boolean> {
  const [, last] = INGEST_GAUGE.exec(await (await get("/metrics/fog-ingest")).text()) ?? [];
  return last !== undefined && BigInt(last) >= blockIndex;
}

/** The reason that the faucet did not pay, and the form field to correct, if any. */
export type FaucetProblem = output<typeof FAUCET_PROBLEM>;

/** Submits the faucet's form. Returns the problem, or undefined once the faucet has paid. */
export async function submitFaucetForm(address: string, amount: string): Promise<FaucetProblem | undefined> {
  const response = await fetch("/faucet", {
    method: "POST",
    headers: { accept: "application/json" },
    body: new URLSearchParams({ address, amount }),
    signal: AbortSignal.timeout(FAUCET_TIMEOUT_MS),
  });
  const { problem } = parse(FAUCET_RESPONSE, await response.json());
  if (!response.ok && problem === undefined)
    throw new Error(`/faucet returned HTTP status ${response.status}`);
  return problem;
}
