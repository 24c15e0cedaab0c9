import { setFlagsFromString } from "node:v8";

/**
 * The V8 flags that control when functions are compiled. By default, V8 compiles a function with Maglev, its fast
 * compiler, after 400 calls, but most of a node's functions run only once or twice per block. TurboFan normally follows
 * after 3000 calls. TurboFan compilation is far more expensive, so it is deferred to avoid slowing down the first
 * payments.
 */
const COMPILER_FLAGS = [
  "--invocation-count-for-maglev=10",
  "--minimum-invocations-after-ic-update=5",
  "--invocation-count-for-turbofan=10000",
];

/**
 * Makes V8 compile hot code after a few blocks instead of hundreds, at a cost of about 7 MB of memory. It sets
 * process-wide flags, so use it only in a process that runs a single node. Call it after startup, so that startup code
 * is not compiled. Do not use it for a node without peers, which needs the memory for its higher load.
 */
export function compileEarly(): void {
  for (const flag of COMPILER_FLAGS) setFlagsFromString(flag);
}
