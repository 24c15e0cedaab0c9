import type { PublicOutput } from "./devnet.ts";

const EXPLORER = "/explorer/#";

/** Returns the URL that marks one field of an output in the explorer. */
export function linkToOutput(
  { blockIndex, publicKey }: Pick<PublicOutput, "blockIndex" | "publicKey">,
  field: "targetKey" | "maskedAmount/value" | "fogHint",
): string {
  return `${EXPLORER}/blocks/${blockIndex}/outputs/${publicKey}/${field}`;
}

/** Returns the URL that marks a key image in the explorer. */
export function linkToKeyImage(blockIndex: string, keyImage: string): string {
  return `${EXPLORER}/blocks/${blockIndex}/keyImages/${keyImage}`;
}

/** Returns the URL that marks the validators' enclave in the explorer. */
export function linkToEnclave(measurement: string): string {
  return `${EXPLORER}/network/${measurement}`;
}
