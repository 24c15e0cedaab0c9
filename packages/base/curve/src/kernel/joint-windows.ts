// Recodes two scalars into signed windows at shared positions, for two points that are doubled together.

/** Returns `width` bits of a scalar, starting at bit `position`. */
// @ts-ignore: decorator
@inline
function bitsFrom(scalar: usize, position: i32, width: i32): i32 {
  const at = position >> 3;
  // Any window of up to 25 bits fits in four bytes. Bits past the end of the scalar are zero.
  const word: u32 =
    at <= 28 ? load<u32>(scalar + <usize>at, 0, 1) : load<u32>(scalar, 28) >> <u32>((at - 28) << 3);
  return <i32>(word >> <u32>(position & 7)) & ((1 << width) - 1);
}

/**
 * Recodes two scalars below 2^253 as one-byte digits from -2^(width - 1) + 1 to 2^(width - 1), for a width of at most
 * 7. The two digits for 2^i are written at out + 2i. A window starts wherever either scalar has an odd digit. Runs in
 * variable time.
 */
export function jointWindows(out: usize, a: usize, b: usize, width: i32): void {
  memory.fill(out, 0, 512);
  const half = 1 << (width - 1);
  let carryA: i32 = 0;
  let carryB: i32 = 0;
  let position: i32 = 0;
  while (position < 254) {
    const digitA = carryA + bitsFrom(a, position, width);
    const digitB = carryB + bitsFrom(b, position, width);
    if (((digitA | digitB) & 1) == 0) {
      // Any carry propagates to the next position.
      position++;
      continue;
    }
    carryA = i32(digitA > half);
    carryB = i32(digitB > half);
    store<i8>(out + 2 * <usize>position, <i8>(digitA - (carryA << width)));
    store<i8>(out + 2 * <usize>position, <i8>(digitB - (carryB << width)), 1);
    position += width;
  }
}
