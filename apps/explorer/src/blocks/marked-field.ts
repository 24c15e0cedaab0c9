import type * as Api from "@mobilecoin-ts/explorer-api/types";
import { fieldAt } from "../components/field-place.ts";

const KEY_DIGITS = 64;

/** Returns the block field that a URL links to. The URL can identify outputs and key images by key or by position. */
export function markedField(
  block: Pick<Api.Block, "outputs" | "keyImages">,
  parts: readonly string[],
): string | undefined {
  const [list, key = "", ...rest] = parts;
  if (key.length !== KEY_DIGITS) return fieldAt(parts);
  const position =
    list === "outputs"
      ? block.outputs.findIndex(({ publicKey }) => publicKey === key)
      : block.keyImages.indexOf(key);
  return position < 0 ? undefined : fieldAt([list ?? "", `${position}`, ...rest]);
}
