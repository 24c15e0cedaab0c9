/**
 * Builds the kernel variants from src/kernel into src/generated:
 *
 * - kernel.ts has the fused multiply-add variant (relaxed SIMD) and the integer variant for other SIMD engines.
 * - plain-kernel.ts has the variant without SIMD.
 * - javascript-kernel.ts has the variant without SIMD, translated to JavaScript.
 *
 * With --counting, builds only counting-kernel.ts, whose variants count field multiplications (see counting.ts).
 */
import { fileURLToPath } from "node:url";
import { compileKernel } from "../../../../scripts/kernel/compile-kernel.ts";
import { translateKernel } from "./translate-kernel.ts";

const packageRoot = fileURLToPath(new URL("..", import.meta.url));
const counting = process.argv.includes("--counting");
const plainForm = { name: "plainKernel", description: "The kernel without SIMD." };
// The maximum is 1 GiB. Without a maximum, V8 reserves 4 GiB of an SGX enclave for the memory. The value must
// match packages/node/enclave/src/gramine/enclave-size.ts.
const memory = ["--initialMemory", "8", "--maximumMemory", "16384"];

function report(name: string, bytes: readonly number[] | undefined): void {
  if (bytes !== undefined) process.stderr.write(`curve ${name}: compiled, ${bytes.join(" and ")} bytes\n`);
}

const sizes = await compileKernel({
  packageRoot,
  target: `src/generated/${counting ? "counting-kernel.ts" : "kernel.ts"}`,
  forms: [
    {
      name: "fusedKernel",
      description: "The kernel with fused multiply-add.",
      features: "simd,relaxed-simd",
    },
    { name: "integerKernel", description: "The kernel with integers.", features: "simd" },
    ...(counting ? [plainForm] : []),
  ],
  flags: [...memory, ...(counting ? ["--use", "COUNTING=1"] : [])],
});
report(counting ? "counting kernel" : "kernel", sizes);

if (!counting) {
  const plain = await compileKernel({
    packageRoot,
    target: "src/generated/plain-kernel.ts",
    forms: [plainForm],
    // Neither feature translates compactly to JavaScript.
    flags: [...memory, "--disable", "nontrapping-f2i,sign-extension"],
  });
  report("plain kernel", plain);
  const { plainKernel } = await import("../src/generated/plain-kernel.ts");
  const target = fileURLToPath(new URL("../src/generated/javascript-kernel.ts", import.meta.url));
  const translated = await translateKernel(plainKernel(), target);
  report("kernel in JavaScript", translated === undefined ? undefined : [translated]);
}
