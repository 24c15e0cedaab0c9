import { optional, readJson, struct, text } from "@mobilecoin-ts/documents";
import { GIFT_WARNINGS } from "@mobilecoin-ts/sdk/internal/values";

const fileShape = struct<{ readonly warning: string | undefined }>({ warning: ["warning", optional(text)] });

/**
 * Returns whether the wallet that exported a view key file has found a gift whose link, together with the file, reveals the
 * spend key. False does not rule out such a gift, which may be pending or not synced.
 */
export function reportsOldGift(viewKeyFile: string): boolean {
  return readJson(viewKeyFile, fileShape).warning === GIFT_WARNINGS.certain;
}
