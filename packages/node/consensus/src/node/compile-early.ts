import { setFlagsFromString } from "node:v8";

/**
 * V8 gives a function to Maglev, its quick compiler, after 400 calls, and most functions of a node run once or twice a block.
 * TurboFan, which follows after 3000, costs many times as much, and is put off so that it does not slow the first payments.
 */
const COMPILER_FLAGS = [
  "--invocation-count-for-maglev=10",
  "--minimum-invocations-after-ic-update=5",
  "--invocation-count-for-turbofan=10000",
];

/**
 * Has code compiled after a few blocks, where that would take hundreds, for some 7 MB of memory. It sets flags of the whole
 * process, so it is for a program that runs one node. Call it after the start, whose code need not be compiled, and not for a
 * node without peers, whose larger load needs the memory.
 */
export function compileEarly(): void {
  for (const flag of COMPILER_FLAGS) setFlagsFromString(flag);
}
