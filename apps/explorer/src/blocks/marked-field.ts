import type * as Api from "@mobilecoin-ts/explorer-api/types";
import { fieldAt } from "../components/field-place.ts";

const KEY_DIGITS = 64;

/** The field of a block that an address leads to; outputs and key images may be named by their keys there. */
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
