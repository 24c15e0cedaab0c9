import { MAX_OUTPUT_CAPACITY } from "@mobilecoin-ts/fog-ledger/internal/output-map";
import { UserError } from "@mobilecoin-ts/operations";
import { InvalidArgumentError } from "commander";

/** The value of `--oblivious-outputs`. It has no default, because a map may exhaust memory and `off` reveals ring members. */
export type OutputCapacity = number | "off";

export function parseOutputCapacity(text: string): OutputCapacity {
  if (text === "off") return text;
  if (/^[1-9]\d*$/.test(text) && Number(text) <= MAX_OUTPUT_CAPACITY) return Number(text);
  throw new InvalidArgumentError(`Expected off, or a whole number from 1 to ${MAX_OUTPUT_CAPACITY}.`);
}

/** Returns the stated capacity, or undefined for `off`. @throws UserError if the operator has stated neither. */
export function requireOutputCapacity(stated: OutputCapacity | undefined): number | undefined {
  if (stated !== undefined) return stated === "off" ? undefined : stated;
  throw new UserError(
    "Fog ledger needs --oblivious-outputs, which decides whether its host sees ring members",
    {
      advice:
        "to hide them, pass a capacity above the ledger's output count, at about 700 bytes of memory each (see docs/operators/fog-sizing.md#oblivious-outputs); to let the host see them, pass --oblivious-outputs off",
      exitCode: 2,
    },
  );
}
