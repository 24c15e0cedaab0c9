import { setFlagsFromString } from "node:v8";

/**
 * V8 optimises a function after 400 calls, and most of a node's run once or twice a block. Its second compiler costs many times
 * as much as the first, and would take the processors from the first payments for code that is hardly busy.
 */
const COMPILER_FLAGS = [
  "--invocation-count-for-maglev=10",
  "--minimum-invocations-after-ic-update=5",
  "--invocation-count-for-turbofan=10000",
];

/**
 * Has code compiled after a few blocks, where that would take hundreds. It holds for the whole process, so it is for programs
 * that are one node; and for when that has started, or what only a start runs would be compiled too. The code takes some 7 MB,
 * which a node without peers does better to keep: it carries the largest load.
 */
export function compileEarly(): void {
  for (const flag of COMPILER_FLAGS) setFlagsFromString(flag);
}
