import { layoutOf } from "./layout.ts";
import { computeIndexBytes, computeRouterBytes, computeStripeBytes } from "./memory-sizes.ts";
import { BULK_LOAD_FACTOR, type ObliviousMapOptions } from "./oblivious-map.ts";
import { ALIAS_SIZE } from "./partitions/batch-router.ts";
import { FILTER_BYTES_PER_KEY } from "./partitions/load-buffer.ts";
import { planPartitions } from "./partitions/partitioned-map.ts";

/**
 * Returns the sizes in bytes of a map's WebAssembly memories and load buffers, without allocating them.
 *
 * @param partitions The number of threads, as in `createStoreMap`.
 * @throws ObliviousError `Memory` if a partition exceeds the limits of WebAssembly; `Argument`
 */
export function listMapMemories(
  { capacity, keySize, valueSize }: Pick<ObliviousMapOptions, "capacity" | "keySize" | "valueSize">,
  partitions = 1,
): number[] {
  if (partitions < 2) {
    const layout = layoutOf({ capacity, keySize, valueSize });
    const loadQueue = Math.ceil(capacity * BULK_LOAD_FACTOR) * (keySize + valueSize);
    return [
      computeIndexBytes(layout),
      ...layout.stripes.map(({ size }) => computeStripeBytes(layout, size)),
      loadQueue,
    ];
  }
  const { maxShare, chunkSize, partitionCapacity } = planPartitions(capacity, partitions);
  const partition = listMapMemories({ capacity: partitionCapacity, keySize: ALIAS_SIZE, valueSize });
  const loadBuffer = capacity * FILTER_BYTES_PER_KEY + chunkSize * (keySize + valueSize);
  return [
    computeRouterBytes({ keySize, valueSize, partitions, maxShare }),
    loadBuffer,
    ...Array.from({ length: partitions }, () => partition).flat(),
  ];
}
