/** The WebAssembly modules that the packages ship. */
import { readFileSync } from "node:fs";
import { fusedKernel, integerKernel } from "../../packages/base/curve/src/generated/kernel.ts";
import { plainKernel } from "../../packages/base/curve/src/generated/plain-kernel.ts";
import { kernelCode } from "../../packages/fog/oblivious/src/generated/kernel.ts";
import { compileFunction } from "./wasm/instructions.ts";
import { parseModule, type WasmModule } from "./wasm/module.ts";

const SOURCES = {
  fused: { read: fusedKernel, names: "base/curve/src/generated/kernel.ts.fusedKernel.txt" },
  integer: { read: integerKernel, names: "base/curve/src/generated/kernel.ts.integerKernel.txt" },
  plain: { read: plainKernel, names: "base/curve/src/generated/plain-kernel.ts.plainKernel.txt" },
  oblivious: { read: kernelCode, names: "fog/oblivious/src/generated/kernel.ts.kernelCode.txt" },
};

export type KernelName = keyof typeof SOURCES;

export const CURVE_VARIANTS = ["fused", "integer", "plain"] as const;
export type CurveVariant = (typeof CURVE_VARIANTS)[number];

export function readBinary(name: KernelName): Uint8Array<ArrayBuffer> {
  return SOURCES[name].read();
}

/**
 * Decodes a kernel, or a modified copy of it. The function names come from the build, and only select what to prove.
 *
 * @throws Error if the module has an instruction that the interpreter does not know.
 */
export function loadModule(name: KernelName, binary = readBinary(name)): WasmModule {
  const names = readFileSync(new URL(`../../packages/${SOURCES[name].names}`, import.meta.url), "utf8");
  const module = parseModule(binary, names.split("\n"));
  for (const { code } of module.functions) compileFunction(code ?? []);
  return module;
}

/** Returns the content of a module's memory before its start function runs. */
export function createImage({ data }: WasmModule, size: number): Uint8Array {
  const image = new Uint8Array(size);
  for (const { address, bytes } of data) image.set(bytes, address);
  return image;
}
