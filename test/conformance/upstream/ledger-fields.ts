/** Schemas for the value formats that the block explorer and full-service share. */
import { hexToBytes } from "@mobilecoin-ts/crypto";
import { z } from "zod";

export const hexBytes = z.hex().transform((text) => hexToBytes(text));

/** An unsigned integer, written as a decimal string or as a number. */
export const unsigned = z.union([z.string().regex(/^\d+$/), z.int().nonnegative()]).transform(BigInt);
