/**
 * Runs a kernel without giving its secrets any value. Everything that is computed from a secret is secret too, and the run is
 * rejected if a secret reaches a branch, a `select`, a memory address, a length, a division or an argument of the host. A run
 * that finishes therefore takes the same steps for every value of the secrets.
 */
import { reject } from "../proof-error.ts";
import { Machine } from "../wasm/machine.ts";
import { Memory } from "../wasm/memory.ts";
import type { WasmModule } from "../wasm/module.ts";
import { type Byte, type Domain, type Use, Vector } from "../wasm/values.ts";

export const SECRET = Symbol("secret");
export type Secret = typeof SECRET;
export const SECRET_BYTE: Byte<Secret> = { word: SECRET, size: 1, start: 0 };

/** Returns the value of a secret that the design reveals at this point, or undefined if it must stay secret. */
type Reveal = (machine: Machine<Secret>, use: Use) => bigint | undefined;

export function createSecretMachine(
  module: WasmModule,
  initial: (address: number) => Byte<Secret> | undefined,
  coverage: Uint8Array,
  reveal: Reveal = () => undefined,
): Machine<Secret> {
  const domain: Domain<Secret> = {
    compute: () => SECRET,
    assemble: () => SECRET,
    // Another size could select the other value.
    select(chosen, other) {
      if (!(other instanceof Vector)) return other === SECRET ? SECRET : chosen;
      return other.bytes.every((byte) => typeof byte === "number")
        ? chosen
        : new Vector<Secret>({ lanes: [SECRET, SECRET] });
    },
    resolve: (_, use) => reveal(machine, use) ?? reject(`a secret reaches ${use}`),
  };
  const machine = new Machine(module, domain, new Memory(initial));
  machine.coverage = coverage;
  return machine;
}
