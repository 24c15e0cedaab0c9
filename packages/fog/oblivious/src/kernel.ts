import { kernelCode } from "./generated/kernel.ts";

/** The WebAssembly module's exports. Numbers are addresses unless noted otherwise (see src/kernel/index.ts). */
export interface KernelExports {
  readonly memory: WebAssembly.Memory;
  readonly randomPool: WebAssembly.Global<"i32">;
  randomWordsLeft(): number;
  randomPoolFilled(): void;
  makeMap(
    keySize: number,
    valueSize: number,
    entriesABucket: number,
    bucketsAnArray: number,
    levelsInside: number,
  ): number;
  entryAddress(): number;
  entryCount(): number;
  read(): number;
  write(): number;
  remove(): number;
  count(): number;
  stashedBlocks(): number;
}

/** The host callbacks that load and store tree nodes held outside the module's memory. */
export interface NodeKeeper {
  fetchNode(tree: number, node: number, address: number, parent: number): void;
  keepNode(tree: number, node: number, address: number, parent: number): void;
}

let compiled: WebAssembly.Module | undefined;

/** Creates a kernel instance. Each map has a dedicated instance, which is freed with the map. */
export function instantiate(keeper: NodeKeeper): KernelExports {
  compiled ??= new WebAssembly.Module(kernelCode());
  const instance = new WebAssembly.Instance(compiled, {
    host: { fetchNode: keeper.fetchNode.bind(keeper), keepNode: keeper.keepNode.bind(keeper) },
    env: {
      abort() {
        throw new Error("the oblivious map's kernel aborted");
      },
    },
  });
  return instance.exports as object as KernelExports;
}
