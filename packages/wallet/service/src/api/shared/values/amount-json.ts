import type { Amount } from "@mobilecoin-ts/transaction";
import { z } from "zod";
import * as about from "./descriptions.ts";
import { decimalSchema, serialized } from "./results.ts";

export const amountJson = z.object({
  value: decimalSchema.describe(about.value),
  token_id: decimalSchema.describe(about.tokenId),
});

export function toAmountJson({ value, tokenId }: Amount): z.output<typeof amountJson> {
  return { value: String(value), token_id: String(tokenId) };
}

export const amount = serialized(amountJson, toAmountJson);
