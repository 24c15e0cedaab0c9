import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { setFlagsFromString } from "node:v8";

/**
 * The V8 features to suspend, which are all on by default. Without them, V8 compiles every function immediately, and omits
 * the counters that trigger optimization. The order matters: tier-up without dynamic tiering optimizes every function.
 */
const FEATURES = ["wasm-tier-up", "wasm-dynamic-tiering", "wasm-lazy-compilation"];

let compiled: WebAssembly.Module | undefined;

/**
 * Returns PGlite's WebAssembly module, compiled so that V8 never optimizes it. Optimizing its largest function alone takes
 * 600 MB of memory.
 *
 * V8's flags apply to the whole process, and unoptimized curve code is three times slower. The compilation is therefore
 * synchronous and restores the flags. Make the first call before starting any thread that runs WebAssembly.
 */
export function compileBaselinePostgres(): WebAssembly.Module {
  if (compiled !== undefined) return compiled;
  const library = createRequire(import.meta.url).resolve("@electric-sql/pglite");
  const bytes = readFileSync(join(dirname(library), "pglite.wasm"));

  for (const feature of FEATURES) setFlagsFromString(`--no-${feature}`);
  try {
    compiled = new WebAssembly.Module(bytes);
    return compiled;
  } finally {
    for (const feature of FEATURES.toReversed()) setFlagsFromString(`--${feature}`);
  }
}
