import { InvalidArgumentError, Option } from "commander";

/** Returns `--max-fee`, which limits the fee of each transaction. */
export function maxFeeOption(): Option {
  return new Option(
    "--max-fee <decimal>",
    "fail if the fee of a transaction is higher than this, in the token's unit (default: ten times the usual fee of MOB or eUSD)",
  );
}

/** Returns `--yes`, which waives the confirmation of a payment. */
export function yesOption(): Option {
  return new Option("-y, --yes", "do not ask for confirmation, which is otherwise required outside a devnet");
}

/** Parses the value of `--token`. Returns an id, or a symbol to resolve once the network is known. */
export function parseToken(text: string): bigint | string {
  if (/^[a-z][\w.-]*$/i.test(text)) return text;
  if (!/^\d{1,20}$/.test(text) || BigInt(text) >= 1n << 64n) {
    throw new InvalidArgumentError("Expected a symbol such as MOB or eUSD, or a token id.");
  }
  return BigInt(text);
}
