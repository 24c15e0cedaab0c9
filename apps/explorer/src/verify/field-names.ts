/** Maps record and protobuf field names to their names in the explorer API. */
const NAMES: Readonly<Record<string, string>> = {
  block: "header",
  cumulativeTxOutCount: "cumulativeOutputCount",
  cumulativeTxoCount: "cumulativeOutputCount",
  eFogHint: "fogHint",
  eMemo: "memo",
  maskedValue: "value",
  maskedTokenId: "tokenId",
  validatedMintConfigTxs: "mintConfigs",
  mintTxs: "mints",
};

/** The nesting levels that the API omits. */
const OMITTED_LEVELS = [
  "ArchiveBlock",
  "data",
  "contents",
  "blockContents",
  "range",
  "prefix",
  "mintConfigTx",
];

/**
 * Converts an error or record path to its API name. For example, `block_contents.outputs[1].e_memo` becomes
 * `outputs[1].memo`.
 */
export function fieldName(path: string): string {
  return path
    .split(".")
    .map((part) => part.replace(/_([a-z])/g, (_, letter: string) => letter.toUpperCase()))
    .filter((part) => !OMITTED_LEVELS.includes(part))
    .map((part) => part.replace(/^\w+/, (name) => NAMES[name] ?? name))
    .join(".");
}
