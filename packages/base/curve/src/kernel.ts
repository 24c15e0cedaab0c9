import { ContentPolicyError } from "@mobilecoin-ts/runtime/internal";
import { forms } from "./forms.ts";
import type { KernelExports } from "./instantiate.ts";

/** The encoding of twice the base point (RFC 9496 appendix A.1), as a binary string. */
const TWICE_BASE =
  "jI2\x10\xf7I\x9c\xd1\x7f\xec\xb5\x10\xae\x0c\xea#\xa1\x10\xe8\xd5\xb9\x01\xf8\xac\xad\xd3\t\x5cs\xa3\xb9\x19";

/**
 * Checks that a kernel variant computes correct results. The fused variant fails this test if the CPU does not support
 * fused multiply-add.
 */
function passesSelfTest(candidate: KernelExports): boolean {
  const at = candidate.io();
  candidate.double(at, candidate.basePoint());
  candidate.encodePair(at + 160, at + 192, at, at);
  const encoding = new Uint8Array(candidate.memory.buffer, at + 160, 32);
  return String.fromCharCode(...encoding) === TWICE_BASE;
}

/** Loads the fastest variant that runs correctly on this engine. */
function load(): KernelExports {
  const reasons: unknown[] = [];
  for (const form of forms) {
    try {
      const candidate = form();
      if (passesSelfTest(candidate)) return candidate;
    } catch (reason) {
      if (reason instanceof ContentPolicyError) throw reason;
      reasons.push(reason);
    }
  }
  throw new Error("cannot load the curve kernel: it requires WebAssembly with SIMD", {
    cause: reasons,
  });
}

/** The single kernel instance in this realm. */
export const kernel: KernelExports = load();

/** The sizes in bytes of a scalar, an encoded point and a point in kernel memory. */
export const SCALAR_BYTES = 32;
export const ENCODED_BYTES = 32;
export const POINT_BYTES: number = kernel.pointBytes();

/** The size of a fixed-base table of cached multiples (FIXED_TABLE in src/kernel/multiply.ts). */
export const FIXED_TABLE_BYTES: number = 64 * 8 * POINT_BYTES;

/** The size of one point's shifted multiples in a static table (src/kernel/shifted-table.ts). */
export const STATIC_TABLE_BYTES: number = kernel.shiftedTableBytes();

/** The working memory that `encodeDoubled` needs per pair of points (src/kernel/encode-doubled.ts). */
export const DOUBLED_WORK_BYTES: number = 7 * (POINT_BYTES / 2);

/** The address of the block for arguments and results, followed by the slots within it. */
export const io: number = kernel.io();
const IO_BYTES = 512 + 6 * POINT_BYTES;
export const scalarSlot = (i: number): number => io + i * SCALAR_BYTES; // 0..7
export const wideSlot: number = io + 256;
export const bytesSlot = (i: number): number => io + 320 + i * ENCODED_BYTES; // 0..5
export const pointSlot = (i: number): number => io + 512 + i * POINT_BYTES; // 0..5, plus 6 and 7 for public data

let view = new Uint8Array(kernel.memory.buffer);

/** Returns a view of all kernel memory. The next allocation may invalidate it. */
export function memory(): Uint8Array {
  if (view.buffer !== kernel.memory.buffer) view = new Uint8Array(kernel.memory.buffer);
  return view;
}

/** Copies bytes out of the kernel. */
export function read(address: number, length: number): Uint8Array {
  return view.slice(address, address + length);
}

/** Zeroes arguments, results and intermediate values. Called after every operation on secrets. */
export function forget(): void {
  kernel.wipe();
  view.fill(0, io, io + IO_BYTES);
}

// The heap is a first-fit allocator of whole kilobytes that merges adjacent free blocks.
interface Block {
  address: number;
  size: number;
}

const GRAIN = 1024;
const free: Block[] = [{ address: kernel.heapBase(), size: view.length - kernel.heapBase() }];
const sizes = new Map<number, number>();

/**
 * Allocates uninitialized memory, growing the kernel's memory if necessary. May invalidate views returned by
 * `memory()`.
 */
export function allocate(bytes: number): number {
  const size = Math.ceil(Math.max(bytes, 1) / GRAIN) * GRAIN;
  for (let i = 0; ; i++) {
    const block = free[i];
    if (block === undefined) {
      const end = view.length;
      const pages = Math.ceil(Math.max(size, 1 << 20) / 65536);
      kernel.memory.grow(pages);
      memory();
      addFreeBlock(end, pages * 65536);
      i = -1;
      continue;
    }
    if (block.size < size) continue;
    const address = block.address;
    block.address += size;
    block.size -= size;
    if (block.size === 0) free.splice(i, 1);
    sizes.set(address, size);
    return address;
  }
}

function addFreeBlock(address: number, size: number): void {
  let i = 0;
  while (i < free.length && free[i]!.address < address) i++;
  free.splice(i, 0, { address, size });
  const next = free[i + 1];
  if (next !== undefined && address + size === next.address) {
    free[i]!.size += next.size;
    free.splice(i + 1, 1);
  }
  const previous = free[i - 1];
  if (previous !== undefined && previous.address + previous.size === address) {
    previous.size += free[i]!.size;
    free.splice(i, 1);
  }
}

/** Zeroes and frees a block returned by `allocate`. */
export function release(address: number): void {
  const size = sizes.get(address);
  if (size !== undefined) memory().fill(0, address, address + size);
  releasePublic(address);
}

/** Frees a block without zeroing it. Use only if the block never held a secret. */
export function releasePublic(address: number): void {
  const size = sizes.get(address);
  if (size === undefined) return;
  sizes.delete(address);
  addFreeBlock(address, size);
}
