import { Scalar } from "@mobilecoin-ts/curve";
import { type CheckedOutputs, checkOutputs, type OpenedOutput } from "./check-outputs.ts";
import { decodeOutputs } from "./scannable-outputs.ts";

/** A request to a scan thread. */
export interface CheckRequest {
  /** The account's view private key, 32 bytes. */
  readonly viewPrivateKey: Uint8Array;
  /** The outputs to check, as serialized by `encodeOutputs`. */
  readonly outputs: Uint8Array;
  /** An upper bound on the token ids of all outputs, if known. */
  readonly highestTokenId: bigint | undefined;
}

/**
 * A scan thread's response. It holds `CheckedOutputs` as plain data, because class instances do not survive structured
 * cloning.
 */
export interface CheckReply extends Omit<CheckedOutputs, "opened"> {
  readonly opened: readonly (Omit<OpenedOutput, "amount"> & {
    readonly value: bigint;
    readonly tokenId: bigint;
    /** The commitment's blinding factor, 32 bytes. */
    readonly blinding: Uint8Array;
  })[];
}

/** Handles a request in a scan thread, and returns the response. */
export function answerCheck({ viewPrivateKey, outputs, highestTokenId }: CheckRequest): CheckReply {
  const { opened, ...checked } = checkOutputs(
    Scalar.fromBytes(viewPrivateKey),
    decodeOutputs(outputs),
    highestTokenId,
  );
  return {
    ...checked,
    opened: opened.map(({ amount: { value, tokenId, blinding }, ...rest }) => ({
      ...rest,
      value,
      tokenId,
      blinding: blinding.toBytes(),
    })),
  };
}

/** Converts a scan thread's response back to `CheckedOutputs`. */
export function readCheckReply({ opened, ...checked }: CheckReply): CheckedOutputs {
  return {
    ...checked,
    opened: opened.map(({ value, tokenId, blinding, ...rest }) => ({
      ...rest,
      amount: { value, tokenId, blinding: Scalar.fromBytes(blinding) },
    })),
  };
}
