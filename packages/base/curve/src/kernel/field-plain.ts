// The non-SIMD backend for field.ts, for engines without SIMD or without WebAssembly. It uses only addition and
// multiplication of doubles, because those translate to the fastest JavaScript.
//
// An element has twelve limbs. Limb i is a double that is a multiple of 2^ceil(21.25 i), so a product of two limbs
// already has the right scale and a carry needs no shift (Bernstein, "Curve25519: new Diffie-Hellman speed records",
// 2006, section 4). A pair is two consecutive elements.
//
// A freshly carried limb is at most half the scale of the next limb; this bound is "one unit". Sums and differences
// need no carry. A multiplication is exact as long as the product of its operands' units is below 16.4, at which point
// a column reaches 2^53 times its scale.

/** The size of an element in bytes. */
export const ELEMENT: usize = 96;

/** 19 / 2^255, the factor that folds limbs at or above 2^255 back into range. */
const FOLD: f64 = 3.281744050935889e-76;

/** The number of elements in a pair to process: 1 if the second is not needed, and 2 otherwise. */
let elements: i32 = 2;

/** Restricts subsequent operations to lane A, or enables both lanes again. */
export function useOnlyA(alone: bool): void {
  elements = alone ? 1 : 2;
}

// @ts-ignore: decorator
@inline
function power(exponent: i32): f64 {
  return reinterpret<f64>((<u64>(exponent + 1023)) << 52);
}

/** Returns the exponent e for which limb i is a multiple of 2^e. */
// @ts-ignore: decorator
@inline
function start(i: i32): i32 {
  return (85 * i + 3) >> 2;
}

/** Returns limb k's carry, which is the nearest multiple of the next limb's scale. */
// @ts-ignore: decorator
@inline
function carryOf(v: f64, k: i32): f64 {
  const c = 1.5 * power(52 + start(k + 1));
  return v + c - c;
}

/** Carries twelve columns to one unit, using two parallel chains, and stores them. */
// @ts-ignore: decorator
@inline
function carryAndStore(
  out: usize,
  z0: f64,
  z1: f64,
  z2: f64,
  z3: f64,
  z4: f64,
  z5: f64,
  z6: f64,
  z7: f64,
  z8: f64,
  z9: f64,
  z10: f64,
  z11: f64,
): void {
  let c: f64;
  c = carryOf(z0, 0);
  z0 -= c;
  z1 += c;
  c = carryOf(z6, 6);
  z6 -= c;
  z7 += c;
  c = carryOf(z1, 1);
  z1 -= c;
  z2 += c;
  c = carryOf(z7, 7);
  z7 -= c;
  z8 += c;
  c = carryOf(z2, 2);
  z2 -= c;
  z3 += c;
  c = carryOf(z8, 8);
  z8 -= c;
  z9 += c;
  c = carryOf(z3, 3);
  z3 -= c;
  z4 += c;
  c = carryOf(z9, 9);
  z9 -= c;
  z10 += c;
  c = carryOf(z4, 4);
  z4 -= c;
  z5 += c;
  c = carryOf(z10, 10);
  z10 -= c;
  z11 += c;
  c = carryOf(z5, 5);
  z5 -= c;
  z6 += c;
  c = carryOf(z11, 11);
  z11 -= c;
  z0 += FOLD * c;
  c = carryOf(z6, 6);
  z6 -= c;
  z7 += c;
  c = carryOf(z0, 0);
  z0 -= c;
  z1 += c;
  store<f64>(out, z0, 0);
  store<f64>(out, z1, 8);
  store<f64>(out, z2, 16);
  store<f64>(out, z3, 24);
  store<f64>(out, z4, 32);
  store<f64>(out, z5, 40);
  store<f64>(out, z6, 48);
  store<f64>(out, z7, 56);
  store<f64>(out, z8, 64);
  store<f64>(out, z9, 72);
  store<f64>(out, z10, 80);
  store<f64>(out, z11, 88);
}

/** Returns the largest limb of a pair, in units. Used by the counting kernel. */
export function largestLimb(a: usize): f64 {
  let largest: f64 = 0;
  for (let i: i32 = 0; i < 12; i++) {
    const unit = power(start(i + 1) - 1);
    const at = a + ((<usize>i) << 3);
    largest = max(largest, max(abs(load<f64>(at)), abs(load<f64>(at, ELEMENT))) / unit);
  }
  return largest;
}

function multiplyElement(out: usize, a: usize, b: usize): void {
  const a0 = load<f64>(a, 0);
  const a1 = load<f64>(a, 8);
  const a2 = load<f64>(a, 16);
  const a3 = load<f64>(a, 24);
  const a4 = load<f64>(a, 32);
  const a5 = load<f64>(a, 40);
  const a6 = load<f64>(a, 48);
  const a7 = load<f64>(a, 56);
  const a8 = load<f64>(a, 64);
  const a9 = load<f64>(a, 72);
  const a10 = load<f64>(a, 80);
  const a11 = load<f64>(a, 88);
  const b0 = load<f64>(b, 0);
  const b1 = load<f64>(b, 8);
  const b2 = load<f64>(b, 16);
  const b3 = load<f64>(b, 24);
  const b4 = load<f64>(b, 32);
  const b5 = load<f64>(b, 40);
  const b6 = load<f64>(b, 48);
  const b7 = load<f64>(b, 56);
  const b8 = load<f64>(b, 64);
  const b9 = load<f64>(b, 72);
  const b10 = load<f64>(b, 80);
  const b11 = load<f64>(b, 88);
  const z0 =
    a0 * b0 +
    FOLD * (a1 * b11 + a2 * b10 + a3 * b9 + a4 * b8 + a5 * b7 + a6 * b6 + a7 * b5 + a8 * b4 + a9 * b3 + a10 * b2 + a11 * b1);
  const z1 =
    a0 * b1 + a1 * b0 +
    FOLD * (a2 * b11 + a3 * b10 + a4 * b9 + a5 * b8 + a6 * b7 + a7 * b6 + a8 * b5 + a9 * b4 + a10 * b3 + a11 * b2);
  const z2 =
    a0 * b2 + a1 * b1 + a2 * b0 +
    FOLD * (a3 * b11 + a4 * b10 + a5 * b9 + a6 * b8 + a7 * b7 + a8 * b6 + a9 * b5 + a10 * b4 + a11 * b3);
  const z3 =
    a0 * b3 + a1 * b2 + a2 * b1 + a3 * b0 +
    FOLD * (a4 * b11 + a5 * b10 + a6 * b9 + a7 * b8 + a8 * b7 + a9 * b6 + a10 * b5 + a11 * b4);
  const z4 =
    a0 * b4 + a1 * b3 + a2 * b2 + a3 * b1 + a4 * b0 +
    FOLD * (a5 * b11 + a6 * b10 + a7 * b9 + a8 * b8 + a9 * b7 + a10 * b6 + a11 * b5);
  const z5 =
    a0 * b5 + a1 * b4 + a2 * b3 + a3 * b2 + a4 * b1 + a5 * b0 +
    FOLD * (a6 * b11 + a7 * b10 + a8 * b9 + a9 * b8 + a10 * b7 + a11 * b6);
  const z6 =
    a0 * b6 + a1 * b5 + a2 * b4 + a3 * b3 + a4 * b2 + a5 * b1 + a6 * b0 +
    FOLD * (a7 * b11 + a8 * b10 + a9 * b9 + a10 * b8 + a11 * b7);
  const z7 =
    a0 * b7 + a1 * b6 + a2 * b5 + a3 * b4 + a4 * b3 + a5 * b2 + a6 * b1 + a7 * b0 +
    FOLD * (a8 * b11 + a9 * b10 + a10 * b9 + a11 * b8);
  const z8 =
    a0 * b8 + a1 * b7 + a2 * b6 + a3 * b5 + a4 * b4 + a5 * b3 + a6 * b2 + a7 * b1 + a8 * b0 +
    FOLD * (a9 * b11 + a10 * b10 + a11 * b9);
  const z9 =
    a0 * b9 + a1 * b8 + a2 * b7 + a3 * b6 + a4 * b5 + a5 * b4 + a6 * b3 + a7 * b2 + a8 * b1 + a9 * b0 +
    FOLD * (a10 * b11 + a11 * b10);
  const z10 =
    a0 * b10 + a1 * b9 + a2 * b8 + a3 * b7 + a4 * b6 + a5 * b5 + a6 * b4 + a7 * b3 + a8 * b2 + a9 * b1 + a10 * b0 +
    FOLD * (a11 * b11);
  const z11 =
    a0 * b11 + a1 * b10 + a2 * b9 + a3 * b8 + a4 * b7 + a5 * b6 + a6 * b5 + a7 * b4 + a8 * b3 + a9 * b2 + a10 * b1 + a11 * b0;
  carryAndStore(out, z0, z1, z2, z3, z4, z5, z6, z7, z8, z9, z10, z11);
}

/** out = a^(2^n), for n >= 1. Intermediate squares stay in registers. */
function squareElementTimes(out: usize, a: usize, n: i32): void {
  let a0 = load<f64>(a, 0);
  let a1 = load<f64>(a, 8);
  let a2 = load<f64>(a, 16);
  let a3 = load<f64>(a, 24);
  let a4 = load<f64>(a, 32);
  let a5 = load<f64>(a, 40);
  let a6 = load<f64>(a, 48);
  let a7 = load<f64>(a, 56);
  let a8 = load<f64>(a, 64);
  let a9 = load<f64>(a, 72);
  let a10 = load<f64>(a, 80);
  let a11 = load<f64>(a, 88);
  do {
    // Products of two different limbs count twice.
    const d0 = a0 + a0;
    const d1 = a1 + a1;
    const d2 = a2 + a2;
    const d3 = a3 + a3;
    const d4 = a4 + a4;
    const d5 = a5 + a5;
    const d6 = a6 + a6;
    const d7 = a7 + a7;
    const d8 = a8 + a8;
    const d9 = a9 + a9;
    const d10 = a10 + a10;
    let z0 =
      a0 * a0 +
      FOLD * (d1 * a11 + d2 * a10 + d3 * a9 + d4 * a8 + d5 * a7 + a6 * a6);
    let z1 =
      d0 * a1 +
      FOLD * (d2 * a11 + d3 * a10 + d4 * a9 + d5 * a8 + d6 * a7);
    let z2 =
      d0 * a2 + a1 * a1 +
      FOLD * (d3 * a11 + d4 * a10 + d5 * a9 + d6 * a8 + a7 * a7);
    let z3 =
      d0 * a3 + d1 * a2 +
      FOLD * (d4 * a11 + d5 * a10 + d6 * a9 + d7 * a8);
    let z4 =
      d0 * a4 + d1 * a3 + a2 * a2 +
      FOLD * (d5 * a11 + d6 * a10 + d7 * a9 + a8 * a8);
    let z5 =
      d0 * a5 + d1 * a4 + d2 * a3 +
      FOLD * (d6 * a11 + d7 * a10 + d8 * a9);
    let z6 =
      d0 * a6 + d1 * a5 + d2 * a4 + a3 * a3 +
      FOLD * (d7 * a11 + d8 * a10 + a9 * a9);
    let z7 =
      d0 * a7 + d1 * a6 + d2 * a5 + d3 * a4 +
      FOLD * (d8 * a11 + d9 * a10);
    let z8 =
      d0 * a8 + d1 * a7 + d2 * a6 + d3 * a5 + a4 * a4 +
      FOLD * (d9 * a11 + a10 * a10);
    let z9 =
      d0 * a9 + d1 * a8 + d2 * a7 + d3 * a6 + d4 * a5 +
      FOLD * (d10 * a11);
    let z10 =
      d0 * a10 + d1 * a9 + d2 * a8 + d3 * a7 + d4 * a6 + a5 * a5 +
      FOLD * (a11 * a11);
    let z11 =
      d0 * a11 + d1 * a10 + d2 * a9 + d3 * a8 + d4 * a7 + d5 * a6;
    let c: f64;
    c = carryOf(z0, 0);
    z0 -= c;
    z1 += c;
    c = carryOf(z6, 6);
    z6 -= c;
    z7 += c;
    c = carryOf(z1, 1);
    z1 -= c;
    z2 += c;
    c = carryOf(z7, 7);
    z7 -= c;
    z8 += c;
    c = carryOf(z2, 2);
    z2 -= c;
    z3 += c;
    c = carryOf(z8, 8);
    z8 -= c;
    z9 += c;
    c = carryOf(z3, 3);
    z3 -= c;
    z4 += c;
    c = carryOf(z9, 9);
    z9 -= c;
    z10 += c;
    c = carryOf(z4, 4);
    z4 -= c;
    z5 += c;
    c = carryOf(z10, 10);
    z10 -= c;
    z11 += c;
    c = carryOf(z5, 5);
    z5 -= c;
    z6 += c;
    c = carryOf(z11, 11);
    z11 -= c;
    z0 += FOLD * c;
    c = carryOf(z6, 6);
    z6 -= c;
    z7 += c;
    c = carryOf(z0, 0);
    z0 -= c;
    z1 += c;
    a0 = z0;
    a1 = z1;
    a2 = z2;
    a3 = z3;
    a4 = z4;
    a5 = z5;
    a6 = z6;
    a7 = z7;
    a8 = z8;
    a9 = z9;
    a10 = z10;
    a11 = z11;
  } while (--n > 0);
  store<f64>(out, a0, 0);
  store<f64>(out, a1, 8);
  store<f64>(out, a2, 16);
  store<f64>(out, a3, 24);
  store<f64>(out, a4, 32);
  store<f64>(out, a5, 40);
  store<f64>(out, a6, 48);
  store<f64>(out, a7, 56);
  store<f64>(out, a8, 64);
  store<f64>(out, a9, 72);
  store<f64>(out, a10, 80);
  store<f64>(out, a11, 88);
}

/** out = a b in both lanes. */
export function multiply(out: usize, a: usize, b: usize): void {
  multiplyElement(out, a, b);
  if (elements == 2) multiplyElement(out + ELEMENT, a + ELEMENT, b + ELEMENT);
}

/** out = a^(2^n) in both lanes, n at least 1. */
export function squareTimes(out: usize, a: usize, n: i32): void {
  squareElementTimes(out, a, n);
  if (elements == 2) squareElementTimes(out + ELEMENT, a + ELEMENT, n);
}

/** out = a + b for single elements, without carrying. */
export function sum(out: usize, a: usize, b: usize): void {
  for (let i: usize = 0; i < ELEMENT; i += 8) store<f64>(out + i, load<f64>(a + i) + load<f64>(b + i));
}

/** out = a - b for single elements, without carrying. */
export function difference(out: usize, a: usize, b: usize): void {
  for (let i: usize = 0; i < ELEMENT; i += 8) store<f64>(out + i, load<f64>(a + i) - load<f64>(b + i));
}

/** Carries a single element. */
function carryElement(out: usize, a: usize): void {
  carryAndStore(
    out,
    load<f64>(a, 0),
    load<f64>(a, 8),
    load<f64>(a, 16),
    load<f64>(a, 24),
    load<f64>(a, 32),
    load<f64>(a, 40),
    load<f64>(a, 48),
    load<f64>(a, 56),
    load<f64>(a, 64),
    load<f64>(a, 72),
    load<f64>(a, 80),
    load<f64>(a, 88),
  );
}

/** out = a in both lanes, carried. */
export function carry(out: usize, a: usize): void {
  carryElement(out, a);
  carryElement(out + ELEMENT, a + ELEMENT);
}

/** out = a + b in both lanes, carried. */
export function add(out: usize, a: usize, b: usize): void {
  sum(out, a, b);
  sum(out + ELEMENT, a + ELEMENT, b + ELEMENT);
  carry(out, out);
}

/** out = a - b in both lanes, carried. */
export function subtract(out: usize, a: usize, b: usize): void {
  difference(out, a, b);
  difference(out + ELEMENT, a + ELEMENT, b + ELEMENT);
  carry(out, out);
}

/** out = -a in both lanes. */
export function negate(out: usize, a: usize): void {
  for (let i: usize = 0; i < 2 * ELEMENT; i += 8) store<f64>(out + i, -load<f64>(a + i));
}

/** out = a with its lanes swapped. `out` must not overlap `a`. */
export function swap(out: usize, a: usize): void {
  memory.copy(out, a + ELEMENT, ELEMENT);
  memory.copy(out + ELEMENT, a, ELEMENT);
}

/**
 * Copies `size` bytes of limbs from b if `chosen` is 1, or from a if it is 0, without branching. Limb sums are exact,
 * so the copy is too.
 */
export function choose(out: usize, a: usize, b: usize, chosen: i32, size: usize): void {
  const factor = <f64>chosen;
  for (let i: usize = 0; i < size; i += 8) {
    const v = load<f64>(a + i);
    store<f64>(out + i, v + (load<f64>(b + i) - v) * factor);
  }
}

/** out = b in the selected lanes (1: A, 2: B), and a in the others. */
export function select(out: usize, a: usize, b: usize, lanes: i32): void {
  choose(out, a, b, lanes & 1, ELEMENT);
  choose(out + ELEMENT, a + ELEMENT, b + ELEMENT, (lanes >> 1) & 1, ELEMENT);
}

// @ts-ignore: decorator
@inline
function limb(element: usize, i: i32): i32 {
  return <i32>(load<f64>(element + ((<usize>i) << 3)) * power(-start(i)));
}

/** Writes one lane as 32 canonical little-endian bytes. */
export function laneToBytes(out: usize, pair: usize, lane: i32): void {
  const a = pair + <usize>lane * ELEMENT;
  let h0 = limb(a, 0);
  let h1 = limb(a, 1);
  let h2 = limb(a, 2);
  let h3 = limb(a, 3);
  let h4 = limb(a, 4);
  let h5 = limb(a, 5);
  let h6 = limb(a, 6);
  let h7 = limb(a, 7);
  let h8 = limb(a, 8);
  let h9 = limb(a, 9);
  let h10 = limb(a, 10);
  let h11 = limb(a, 11);
  // Two rounds of carries, rounded down, bring the value to 0..2^255 - 1.
  for (let round: i32 = 0; round < 2; round++) {
    h1 += h0 >> 22;
    h0 &= 0x3fffff;
    h2 += h1 >> 21;
    h1 &= 0x1fffff;
    h3 += h2 >> 21;
    h2 &= 0x1fffff;
    h4 += h3 >> 21;
    h3 &= 0x1fffff;
    h5 += h4 >> 22;
    h4 &= 0x3fffff;
    h6 += h5 >> 21;
    h5 &= 0x1fffff;
    h7 += h6 >> 21;
    h6 &= 0x1fffff;
    h8 += h7 >> 21;
    h7 &= 0x1fffff;
    h9 += h8 >> 22;
    h8 &= 0x3fffff;
    h10 += h9 >> 21;
    h9 &= 0x1fffff;
    h11 += h10 >> 21;
    h10 &= 0x1fffff;
    h0 += (h11 >> 21) * 19;
    h11 &= 0x1fffff;
  }
  // q = 1 if the value is p or more: then value + 19 reaches 2^255.
  let q = (h0 + 19) >> 22;
  q = (h1 + q) >> 21;
  q = (h2 + q) >> 21;
  q = (h3 + q) >> 21;
  q = (h4 + q) >> 22;
  q = (h5 + q) >> 21;
  q = (h6 + q) >> 21;
  q = (h7 + q) >> 21;
  q = (h8 + q) >> 22;
  q = (h9 + q) >> 21;
  q = (h10 + q) >> 21;
  q = (h11 + q) >> 21;
  h0 += q * 19;
  h1 += h0 >> 22;
  h0 &= 0x3fffff;
  h2 += h1 >> 21;
  h1 &= 0x1fffff;
  h3 += h2 >> 21;
  h2 &= 0x1fffff;
  h4 += h3 >> 21;
  h3 &= 0x1fffff;
  h5 += h4 >> 22;
  h4 &= 0x3fffff;
  h6 += h5 >> 21;
  h5 &= 0x1fffff;
  h7 += h6 >> 21;
  h6 &= 0x1fffff;
  h8 += h7 >> 21;
  h7 &= 0x1fffff;
  h9 += h8 >> 22;
  h8 &= 0x3fffff;
  h10 += h9 >> 21;
  h9 &= 0x1fffff;
  h11 += h10 >> 21;
  h10 &= 0x1fffff;
  h11 &= 0x1fffff;
  store<i32>(out, h0 | (h1 << 22), 0);
  store<i32>(out, (h1 >> 10) | (h2 << 11), 4);
  store<i32>(out, h3 | (h4 << 21), 8);
  store<i32>(out, (h4 >> 11) | (h5 << 11), 12);
  store<i32>(out, h6 | (h7 << 21), 16);
  store<i32>(out, (h7 >> 11) | (h8 << 10), 20);
  store<i32>(out, h9 | (h10 << 21), 24);
  store<i32>(out, (h10 >> 11) | (h11 << 10), 28);
}

// @ts-ignore: decorator
@inline
function setLimb(element: usize, i: i32, value: u32): void {
  store<f64>(element + ((<usize>i) << 3), <f64>(<i32>value) * power(start(i)));
}

/** Loads one lane from 32 bytes, ignoring the highest bit. Values from p to 2^255-1 are accepted unreduced. */
export function laneFromBytes(pair: usize, lane: i32, bytes: usize): void {
  const a = pair + <usize>lane * ELEMENT;
  const w0 = load<u32>(bytes, 0);
  const w1 = load<u32>(bytes, 4);
  const w2 = load<u32>(bytes, 8);
  const w3 = load<u32>(bytes, 12);
  const w4 = load<u32>(bytes, 16);
  const w5 = load<u32>(bytes, 20);
  const w6 = load<u32>(bytes, 24);
  const w7 = load<u32>(bytes, 28);
  setLimb(a, 0, w0 & 0x3fffff);
  setLimb(a, 1, ((w0 >> 22) | (w1 << 10)) & 0x1fffff);
  setLimb(a, 2, w1 >> 11);
  setLimb(a, 3, w2 & 0x1fffff);
  setLimb(a, 4, ((w2 >> 21) | (w3 << 11)) & 0x3fffff);
  setLimb(a, 5, w3 >> 11);
  setLimb(a, 6, w4 & 0x1fffff);
  setLimb(a, 7, ((w4 >> 21) | (w5 << 11)) & 0x1fffff);
  setLimb(a, 8, w5 >> 10);
  setLimb(a, 9, w6 & 0x1fffff);
  setLimb(a, 10, ((w6 >> 21) | (w7 << 11)) & 0x1fffff);
  setLimb(a, 11, (w7 >> 10) & 0x1fffff);
  carryElement(a, a);
}
