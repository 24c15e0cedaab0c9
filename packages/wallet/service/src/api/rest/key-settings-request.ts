import { u64String } from "@mobilecoin-ts/service/http";
import { z } from "zod";
import { type ApiKeySettings, SCOPES } from "../../guard/api-key.ts";
import { printableAddress, readAddress } from "../../model/shapes.ts";
import { limitSize } from "../shared/request-limits.ts";
import * as about from "../shared/values/descriptions.ts";

const MAX_SCOPES = 32;
const MAX_TOKENS = 1_000;
const MAX_ALLOWED_ADDRESSES = 10_000;

/** The schema for a public address. Parsing converts the address to its canonical encoding. */
const address = z.string().transform((code, context) => {
  const found = readAddress(code);
  if (found !== undefined) return printableAddress(found);
  context.addIssue({ code: "custom", message: "is not a public address", continue: false });
  return z.NEVER;
});

const tokenId = z.string().refine((name) => u64String.safeParse(name).success, "must be a token ID");

const valuesByToken = limitSize(z.record(tokenId, u64String), MAX_TOKENS).transform(
  (values) => new Map(Object.entries(values).map(([id, value]) => [BigInt(id), value])),
);

const ignored = z
  .unknown()
  .optional()
  .describe("Ignored, so that a listed key can be sent back as settings.");

/** The settings of an API key. Unknown fields are rejected, because a misspelled limit would leave the key unlimited. */
export const keySettingsRequest = z.strictObject({
  name: z.string().min(1).max(100).describe(about.keyName),
  scopes: limitSize(z.array(z.enum(SCOPES)), MAX_SCOPES).describe(about.scopes),
  calls_per_minute: z.uint32().nullish().describe(about.callsPerMinute),
  daily_limits: valuesByToken.nullish().describe(about.dailyLimits),
  approval_above: valuesByToken.nullish().describe(about.approvalAbove),
  allowed_addresses: limitSize(z.array(address), MAX_ALLOWED_ADDRESSES)
    .nullish()
    .describe(about.allowedAddresses),
  max_fees: valuesByToken.nullish().describe(about.maxFees),
  id: ignored,
  created_at: ignored,
});

/** The settings to change. An omitted one stays, and only `null` removes a limit. */
export const keyChangesRequest = keySettingsRequest.partial({ name: true, scopes: true });

/** Returns only the settings that a request names. A limit that it removes is present, and undefined. */
export function toKeyChanges(body: z.output<typeof keyChangesRequest>): Partial<ApiKeySettings> {
  return {
    ...(body.name !== undefined && { name: body.name }),
    ...(body.scopes !== undefined && { scopes: body.scopes }),
    ...(body.calls_per_minute !== undefined && { callsPerMinute: body.calls_per_minute ?? undefined }),
    ...(body.daily_limits !== undefined && { dailyLimits: body.daily_limits ?? undefined }),
    ...(body.approval_above !== undefined && { approvalAbove: body.approval_above ?? undefined }),
    ...(body.allowed_addresses !== undefined && { allowedAddresses: body.allowed_addresses ?? undefined }),
    ...(body.max_fees !== undefined && { maxFees: body.max_fees ?? undefined }),
  };
}

/** Returns the settings of a new key. */
export function toKeySettings(body: z.output<typeof keySettingsRequest>): Required<ApiKeySettings> {
  return {
    name: body.name,
    scopes: body.scopes,
    callsPerMinute: body.calls_per_minute ?? undefined,
    dailyLimits: body.daily_limits ?? undefined,
    approvalAbove: body.approval_above ?? undefined,
    allowedAddresses: body.allowed_addresses ?? undefined,
    maxFees: body.max_fees ?? undefined,
  };
}
