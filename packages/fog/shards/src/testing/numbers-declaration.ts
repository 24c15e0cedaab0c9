import { nothingCodec } from "@mobilecoin-ts/enclave/calls";
import { call, defineEnclave } from "@mobilecoin-ts/enclave/declaration";
import { type Codec, f, message } from "@mobilecoin-ts/wire";
import { shardCalls } from "../calls/index.ts";

export interface Numbers {
  readonly numbers: readonly number[];
}

export const numbersCodec: Codec<Numbers> = message<Numbers>("Numbers", { numbers: f.packedUint32(1) });

/** A test enclave that reports how many stores have each queried number, and how many shards were not ready. */
export const numbersEnclave = defineEnclave({
  name: "numbers",
  productId: 9,
  securityVersion: 1,
  calls: { ...shardCalls, keep: call(numbersCodec, nothingCodec) },
});

/** A query for this number finishes only after the next query. */
export const SLOW_NUMBER = 424_242;
