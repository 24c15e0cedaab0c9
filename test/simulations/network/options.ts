import { InvalidArgumentError } from "commander";

/** Returns a parser for an option that takes an integer from `min` to `max`. */
export function parseInteger(min: number, max: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (/^\d+$/.test(text) && value >= min && value <= max) return value;
    throw new InvalidArgumentError(`Expected an integer from ${min} to ${max}.`);
  };
}

/** Parses `--payments`. The limit keeps a run's blocks below the payments' tombstone block. */
export const parsePaymentCount: (text: string) => number = parseInteger(1, 20_000);
