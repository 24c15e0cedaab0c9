/** Compiles src/kernel into src/generated/kernel.ts. */
import { fileURLToPath } from "node:url";
import { compileKernel } from "../../../../scripts/kernel/compile-kernel.ts";

const sizes = await compileKernel({
  packageRoot: fileURLToPath(new URL("..", import.meta.url)),
  target: "src/generated/kernel.ts",
  forms: [{ name: "kernelCode", description: "The oblivious map's kernel.", features: "simd" }],
  // Each instance imports a memory whose maximum is the size that it needs (src/memory-sizes.ts).
  flags: [
    "--importMemory",
    "--zeroFilledMemory",
    "--initialMemory",
    "4",
    "--maximumMemory",
    "65536",
    "--lowMemoryUnused",
  ],
});
if (sizes !== undefined) process.stderr.write(`oblivious kernel: compiled, ${sizes.join(" and ")} bytes\n`);
