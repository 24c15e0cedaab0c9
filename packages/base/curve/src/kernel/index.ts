// The kernel's exports. Arguments are addresses in its memory.

import { BASE } from "./constants";
import { counted, FUSED, largest } from "./field";
import { POINT } from "./point";
import { IO, SCRATCH_SIZE, wipe } from "./scratch";

export {
  baseFixed,
  doubleMultiplyBasePublic,
  makeFixedTable,
  multiplyFixedPublic,
  multiplyFixedSecret,
  multiplyPublic,
  multiplySecret,
} from "./multiply";
export { multiSecret, pippenger, pippengerWork, selectedSum, straus } from "./multiscalar";
export { add, double, equals, getCoordinates, negate, setCoordinates, setIdentity, subtract } from "./point";
export { doubleMultiplyPublic, ringSteps } from "./ring-step";
export { decodeEdwards, encodeEdwards } from "./edwards";
export { encodeDoubled } from "./encode-doubled";
export { multiplyTwoSecret } from "./point-pair";
export { decodePair, encodePair, fromUniform, isIdentity } from "./ristretto";
export { batchInvert, fromWide, invert, multiplyAdd } from "./scalar";
export { scalarsSteps } from "./scalar-steps";
export { scalarsAddTensor, tensorWork } from "./scalar-tensor";
export {
  scalarsAdd,
  scalarsInnerProduct,
  scalarsMultiply,
  scalarsMultiplyAdd,
  scalarsPowers,
  scalarsSubtract,
} from "./scalar-vector";
export {
  makeShiftedTables,
  shiftedSum,
  shiftedSumWork,
  shiftedTableBytes,
  shiftedTableWork,
} from "./shifted-table";
export { wipe };

/** Returns the address of the 4096-byte block for arguments and results. */
export function io(): usize {
  return IO;
}

/** Returns the size in bytes of the block that holds the arguments and all working memory for secrets. */
export function scratchSize(): usize {
  return SCRATCH_SIZE;
}

/** Returns the address of the base point. */
export function basePoint(): usize {
  return BASE;
}

/** Returns the size of a point in bytes. */
export function pointBytes(): usize {
  return POINT;
}

/** Returns 1 if this kernel variant uses fused multiply-add. */
export function isFused(): i32 {
  return i32(FUSED);
}

/** Returns the number of field multiplications so far, or -1 if this is not the counting kernel. */
export function fieldMultiplications(): f64 {
  return isDefined(COUNTING) ? counted : -1;
}

/**
 * Returns the largest limb product so far, in units (double-based backends only), or -1 if this is not the counting
 * kernel.
 */
export function largestProduct(): f64 {
  return isDefined(COUNTING) ? largest : -1;
}

/** Returns the first address after the static data, where the caller's heap starts. */
export function heapBase(): usize {
  return (__heap_base + 63) & ~(<usize>63);
}
