import { bytesToHex } from "@mobilecoin-ts/crypto";
import { type Codec, WireError } from "@mobilecoin-ts/wire";
import { z } from "zod";
import { findOversizedList } from "../../shared/request-limits.ts";
import { hexSchema, type Result, serialized } from "../../shared/values/results.ts";
import { bytes, type Parameter } from "../values/parameters.ts";

/** Returns a serializer that writes a protobuf message as hex. */
export function encoded<T>(codec: Codec<T>): Result<T> {
  return serialized(hexSchema, (value: T) => bytesToHex(codec.encode(value)));
}

/** Returns the schema for a parameter that holds a hex-encoded protobuf message. */
export function decoded<T>(codec: Codec<T>, maxBytes: number): Parameter<T> {
  return bytes(maxBytes).transform((message, context) => {
    try {
      const value = codec.decode(message, { maxBytes });
      const problem = findOversizedList(value);
      if (problem === undefined) return value;
      context.addIssue(`is too large: ${problem}`);
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      context.addIssue(`cannot be decoded: ${error.message}`);
    }
    return z.NEVER;
  });
}
