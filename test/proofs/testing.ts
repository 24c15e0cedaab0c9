import { type KernelName, loadModule, readBinary } from "./kernels.ts";
import { findFunction, type Instruction } from "./wasm/module.ts";

/**
 * Returns a copy of a kernel in which some bytes of one instruction are replaced.
 *
 * @param select Returns whether an instruction is the one to change. The first match is used.
 * @param skip The number of the instruction's leading bytes that stay unchanged.
 */
export function patchKernel(
  kernel: KernelName,
  functionName: string,
  select: (instruction: Instruction, index: number, code: readonly Instruction[]) => boolean,
  bytes: readonly number[],
  skip = 0,
): Uint8Array<ArrayBuffer> {
  const instruction = findFunction(loadModule(kernel), functionName)?.code?.find(select);
  if (instruction === undefined) throw new Error(`${functionName} has no matching instruction`);
  const binary = readBinary(kernel).slice();
  binary.set(bytes, instruction.position + skip);
  return binary;
}
