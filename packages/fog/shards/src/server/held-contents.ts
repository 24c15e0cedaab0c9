/**
 * The contents in a held response depend only on the request's count, the announced count and the chain that the request
 * names. A source therefore prepares them once, and all waiting wallets share the same bytes.
 */
import { fitsResponse, MAX_CONTENTS } from "@mobilecoin-ts/fog";
import { wallClock } from "@mobilecoin-ts/runtime";
import { findExpiry } from "@mobilecoin-ts/service";

/** The certificate chain of a report key. */
export interface SigningChain {
  /** The certificates in DER, leaf first. */
  readonly certificates: readonly Uint8Array[];
  /** The earliest expiry, in Unix milliseconds. */
  readonly expiresAt: number;
}

/** Consecutive signed blocks, and the chain under which all of them verify. */
export interface SignedBlocks {
  readonly blocks: readonly Uint8Array[];
  readonly chain: SigningChain;
}

export interface ContentsSource {
  /** Whether the server has the report key. */
  readonly hasContents: boolean;
  /** Returns all blocks from `start` up to `end`, or undefined if any of them has no contents. It must not reject. */
  find(start: bigint, end: bigint): Promise<SignedBlocks | undefined>;
}

/** Returns the certificates with their expiry. */
export function describeChain(certificates: readonly Uint8Array[]): SigningChain {
  return { certificates, expiresAt: findExpiry(certificates) };
}

/** Returns the `blocks` and `chain` of a response that announces `end` blocks, or undefined if it has no contents. */
export async function selectContents(
  source: ContentsSource,
  { blockCount: start, hasChain }: { readonly blockCount: bigint; readonly hasChain: boolean },
  end: bigint,
): Promise<{ blocks: Uint8Array[]; chain: Uint8Array[] } | undefined> {
  if (end <= start || end - start > MAX_CONTENTS.blocks) return undefined;
  const signed = await source.find(start, end);
  if (signed === undefined || !fitsResponse(signed.blocks)) return undefined;

  const { certificates, expiresAt } = signed.chain;
  if (wallClock.now() > expiresAt) return undefined;
  return { blocks: [...signed.blocks], chain: hasChain ? [] : [...certificates] };
}
