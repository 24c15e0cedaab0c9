// The double-based version of scalar.ts, for engines without SIMD or WebAssembly (see field-plain.ts). A scalar is
// split into twelve 21-bit limbs, and limb i is a double that is a multiple of 2^(21 i).

// @ts-ignore: decorator
@inline
function power(exponent: i32): f64 {
  return reinterpret<f64>((<u64>(exponent + 1023)) << 52);
}

// The order is 2^252 + c, so bits from 2^252 upward are folded back by multiplying by -c / 2^252. These are its limbs.
const K0: f64 = 666643 * power(-252);
const K1: f64 = 470296 * power(-231);
const K2: f64 = 654183 * power(-210);
const K3: f64 = -997805 * power(-189);
const K4: f64 = 136657 * power(-168);
const K5: f64 = -683901 * power(-147);

// @ts-ignore: decorator
@inline
function limb(bits: u32, i: i32): f64 {
  return <f64>(<i32>bits) * power(21 * i);
}

/** Returns limb k's carry, which is the nearest multiple of the next limb's scale. */
// @ts-ignore: decorator
@inline
function carryOf(v: f64, k: i32): f64 {
  const c = 1.5 * power(52 + 21 * (k + 1));
  return v + c - c;
}

/**
 * Reduces the columns and stores the canonical result. Each must be below 2^51 times its scale, and the last below 2^30
 * times.
 */
function reduceColumns(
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
  z12: f64,
  z13: f64,
  z14: f64,
  z15: f64,
  z16: f64,
  z17: f64,
  z18: f64,
  z19: f64,
  z20: f64,
  z21: f64,
  z22: f64,
  z23: f64,
): void {
  let c: f64;
  c = carryOf(z17, 17);
  z17 -= c;
  z18 += c;
  c = carryOf(z18, 18);
  z18 -= c;
  z19 += c;
  c = carryOf(z19, 19);
  z19 -= c;
  z20 += c;
  c = carryOf(z20, 20);
  z20 -= c;
  z21 += c;
  c = carryOf(z21, 21);
  z21 -= c;
  z22 += c;
  c = carryOf(z22, 22);
  z22 -= c;
  z23 += c;
  // Fold limbs 18 to 23 into limbs 6 to 16.
  z11 += z23 * K0; z12 += z23 * K1; z13 += z23 * K2;
  z14 += z23 * K3; z15 += z23 * K4; z16 += z23 * K5;
  z10 += z22 * K0; z11 += z22 * K1; z12 += z22 * K2;
  z13 += z22 * K3; z14 += z22 * K4; z15 += z22 * K5;
  z9 += z21 * K0; z10 += z21 * K1; z11 += z21 * K2;
  z12 += z21 * K3; z13 += z21 * K4; z14 += z21 * K5;
  z8 += z20 * K0; z9 += z20 * K1; z10 += z20 * K2;
  z11 += z20 * K3; z12 += z20 * K4; z13 += z20 * K5;
  z7 += z19 * K0; z8 += z19 * K1; z9 += z19 * K2;
  z10 += z19 * K3; z11 += z19 * K4; z12 += z19 * K5;
  z6 += z18 * K0; z7 += z18 * K1; z8 += z18 * K2;
  z9 += z18 * K3; z10 += z18 * K4; z11 += z18 * K5;
  c = carryOf(z6, 6);
  z6 -= c;
  z7 += c;
  c = carryOf(z7, 7);
  z7 -= c;
  z8 += c;
  c = carryOf(z8, 8);
  z8 -= c;
  z9 += c;
  c = carryOf(z9, 9);
  z9 -= c;
  z10 += c;
  c = carryOf(z10, 10);
  z10 -= c;
  z11 += c;
  c = carryOf(z11, 11);
  z11 -= c;
  z12 += c;
  c = carryOf(z12, 12);
  z12 -= c;
  z13 += c;
  c = carryOf(z13, 13);
  z13 -= c;
  z14 += c;
  c = carryOf(z14, 14);
  z14 -= c;
  z15 += c;
  c = carryOf(z15, 15);
  z15 -= c;
  z16 += c;
  c = carryOf(z16, 16);
  z16 -= c;
  z17 += c;
  // Fold limbs 12 to 17 into limbs 0 to 10.
  z5 += z17 * K0; z6 += z17 * K1; z7 += z17 * K2;
  z8 += z17 * K3; z9 += z17 * K4; z10 += z17 * K5;
  z4 += z16 * K0; z5 += z16 * K1; z6 += z16 * K2;
  z7 += z16 * K3; z8 += z16 * K4; z9 += z16 * K5;
  z3 += z15 * K0; z4 += z15 * K1; z5 += z15 * K2;
  z6 += z15 * K3; z7 += z15 * K4; z8 += z15 * K5;
  z2 += z14 * K0; z3 += z14 * K1; z4 += z14 * K2;
  z5 += z14 * K3; z6 += z14 * K4; z7 += z14 * K5;
  z1 += z13 * K0; z2 += z13 * K1; z3 += z13 * K2;
  z4 += z13 * K3; z5 += z13 * K4; z6 += z13 * K5;
  z0 += z12 * K0; z1 += z12 * K1; z2 += z12 * K2;
  z3 += z12 * K3; z4 += z12 * K4; z5 += z12 * K5;
  z12 = 0;
  c = carryOf(z0, 0);
  z0 -= c;
  z1 += c;
  c = carryOf(z1, 1);
  z1 -= c;
  z2 += c;
  c = carryOf(z2, 2);
  z2 -= c;
  z3 += c;
  c = carryOf(z3, 3);
  z3 -= c;
  z4 += c;
  c = carryOf(z4, 4);
  z4 -= c;
  z5 += c;
  c = carryOf(z5, 5);
  z5 -= c;
  z6 += c;
  c = carryOf(z6, 6);
  z6 -= c;
  z7 += c;
  c = carryOf(z7, 7);
  z7 -= c;
  z8 += c;
  c = carryOf(z8, 8);
  z8 -= c;
  z9 += c;
  c = carryOf(z9, 9);
  z9 -= c;
  z10 += c;
  c = carryOf(z10, 10);
  z10 -= c;
  z11 += c;
  c = carryOf(z11, 11);
  z11 -= c;
  z12 += c;
  z0 += z12 * K0; z1 += z12 * K1; z2 += z12 * K2;
  z3 += z12 * K3; z4 += z12 * K4; z5 += z12 * K5;
  c = carryOf(z0, 0);
  z0 -= c;
  z1 += c;
  c = carryOf(z1, 1);
  z1 -= c;
  z2 += c;
  c = carryOf(z2, 2);
  z2 -= c;
  z3 += c;
  c = carryOf(z3, 3);
  z3 -= c;
  z4 += c;
  c = carryOf(z4, 4);
  z4 -= c;
  z5 += c;
  c = carryOf(z5, 5);
  z5 -= c;
  z6 += c;
  c = carryOf(z6, 6);
  z6 -= c;
  z7 += c;
  c = carryOf(z7, 7);
  z7 -= c;
  z8 += c;
  c = carryOf(z8, 8);
  z8 -= c;
  z9 += c;
  c = carryOf(z9, 9);
  z9 -= c;
  z10 += c;
  c = carryOf(z10, 10);
  z10 -= c;
  z11 += c;
  // The value is now between roughly -2^251 and 2^251. Add the order if it is negative.
  let h0 = <i32>(z0 * power(0));
  let h1 = <i32>(z1 * power(-21));
  let h2 = <i32>(z2 * power(-42));
  let h3 = <i32>(z3 * power(-63));
  let h4 = <i32>(z4 * power(-84));
  let h5 = <i32>(z5 * power(-105));
  let h6 = <i32>(z6 * power(-126));
  let h7 = <i32>(z7 * power(-147));
  let h8 = <i32>(z8 * power(-168));
  let h9 = <i32>(z9 * power(-189));
  let h10 = <i32>(z10 * power(-210));
  let h11 = <i32>(z11 * power(-231));
  h1 += h0 >> 21;
  h0 &= 0x1fffff;
  h2 += h1 >> 21;
  h1 &= 0x1fffff;
  h3 += h2 >> 21;
  h2 &= 0x1fffff;
  h4 += h3 >> 21;
  h3 &= 0x1fffff;
  h5 += h4 >> 21;
  h4 &= 0x1fffff;
  h6 += h5 >> 21;
  h5 &= 0x1fffff;
  h7 += h6 >> 21;
  h6 &= 0x1fffff;
  h8 += h7 >> 21;
  h7 &= 0x1fffff;
  h9 += h8 >> 21;
  h8 &= 0x1fffff;
  h10 += h9 >> 21;
  h9 &= 0x1fffff;
  h11 += h10 >> 21;
  h10 &= 0x1fffff;
  const negative = h11 >> 31;
  h0 += 0x15d3ed & negative;
  h1 += 0x18d2e7 & negative;
  h2 += 0x160498 & negative;
  h3 += 0xf39ac & negative;
  h4 += 0x1dea2f & negative;
  h5 += 0xa6f7c & negative;
  h11 += 0x200000 & negative;
  h1 += h0 >> 21;
  h0 &= 0x1fffff;
  h2 += h1 >> 21;
  h1 &= 0x1fffff;
  h3 += h2 >> 21;
  h2 &= 0x1fffff;
  h4 += h3 >> 21;
  h3 &= 0x1fffff;
  h5 += h4 >> 21;
  h4 &= 0x1fffff;
  h6 += h5 >> 21;
  h5 &= 0x1fffff;
  h7 += h6 >> 21;
  h6 &= 0x1fffff;
  h8 += h7 >> 21;
  h7 &= 0x1fffff;
  h9 += h8 >> 21;
  h8 &= 0x1fffff;
  h10 += h9 >> 21;
  h9 &= 0x1fffff;
  h11 += h10 >> 21;
  h10 &= 0x1fffff;
  store<i32>(out, h0 | (h1 << 21), 0);
  store<i32>(out, (h1 >> 11) | (h2 << 10) | (h3 << 31), 4);
  store<i32>(out, (h3 >> 1) | (h4 << 20), 8);
  store<i32>(out, (h4 >> 12) | (h5 << 9) | (h6 << 30), 12);
  store<i32>(out, (h6 >> 2) | (h7 << 19), 16);
  store<i32>(out, (h7 >> 13) | (h8 << 8) | (h9 << 29), 20);
  store<i32>(out, (h9 >> 3) | (h10 << 18), 24);
  store<i32>(out, (h10 >> 14) | (h11 << 7), 28);
}

/** out = a b + addend. */
export function multiplyAdd(out: usize, a: usize, b: usize, addend: usize): void {
  const u0 = load<u32>(a, 0);
  const u1 = load<u32>(a, 4);
  const u2 = load<u32>(a, 8);
  const u3 = load<u32>(a, 12);
  const u4 = load<u32>(a, 16);
  const u5 = load<u32>(a, 20);
  const u6 = load<u32>(a, 24);
  const u7 = load<u32>(a, 28);
  const a0 = limb(u0 & 0x1fffff, 0);
  const a1 = limb(((u0 >> 21) | (u1 << 11)) & 0x1fffff, 1);
  const a2 = limb((u1 >> 10) & 0x1fffff, 2);
  const a3 = limb(((u1 >> 31) | (u2 << 1)) & 0x1fffff, 3);
  const a4 = limb(((u2 >> 20) | (u3 << 12)) & 0x1fffff, 4);
  const a5 = limb((u3 >> 9) & 0x1fffff, 5);
  const a6 = limb(((u3 >> 30) | (u4 << 2)) & 0x1fffff, 6);
  const a7 = limb(((u4 >> 19) | (u5 << 13)) & 0x1fffff, 7);
  const a8 = limb((u5 >> 8) & 0x1fffff, 8);
  const a9 = limb(((u5 >> 29) | (u6 << 3)) & 0x1fffff, 9);
  const a10 = limb(((u6 >> 18) | (u7 << 14)) & 0x1fffff, 10);
  const a11 = limb((u7 >> 7), 11);
  const v0 = load<u32>(b, 0);
  const v1 = load<u32>(b, 4);
  const v2 = load<u32>(b, 8);
  const v3 = load<u32>(b, 12);
  const v4 = load<u32>(b, 16);
  const v5 = load<u32>(b, 20);
  const v6 = load<u32>(b, 24);
  const v7 = load<u32>(b, 28);
  const b0 = limb(v0 & 0x1fffff, 0);
  const b1 = limb(((v0 >> 21) | (v1 << 11)) & 0x1fffff, 1);
  const b2 = limb((v1 >> 10) & 0x1fffff, 2);
  const b3 = limb(((v1 >> 31) | (v2 << 1)) & 0x1fffff, 3);
  const b4 = limb(((v2 >> 20) | (v3 << 12)) & 0x1fffff, 4);
  const b5 = limb((v3 >> 9) & 0x1fffff, 5);
  const b6 = limb(((v3 >> 30) | (v4 << 2)) & 0x1fffff, 6);
  const b7 = limb(((v4 >> 19) | (v5 << 13)) & 0x1fffff, 7);
  const b8 = limb((v5 >> 8) & 0x1fffff, 8);
  const b9 = limb(((v5 >> 29) | (v6 << 3)) & 0x1fffff, 9);
  const b10 = limb(((v6 >> 18) | (v7 << 14)) & 0x1fffff, 10);
  const b11 = limb((v7 >> 7), 11);
  const w0 = load<u32>(addend, 0);
  const w1 = load<u32>(addend, 4);
  const w2 = load<u32>(addend, 8);
  const w3 = load<u32>(addend, 12);
  const w4 = load<u32>(addend, 16);
  const w5 = load<u32>(addend, 20);
  const w6 = load<u32>(addend, 24);
  const w7 = load<u32>(addend, 28);
  const c0 = limb(w0 & 0x1fffff, 0);
  const c1 = limb(((w0 >> 21) | (w1 << 11)) & 0x1fffff, 1);
  const c2 = limb((w1 >> 10) & 0x1fffff, 2);
  const c3 = limb(((w1 >> 31) | (w2 << 1)) & 0x1fffff, 3);
  const c4 = limb(((w2 >> 20) | (w3 << 12)) & 0x1fffff, 4);
  const c5 = limb((w3 >> 9) & 0x1fffff, 5);
  const c6 = limb(((w3 >> 30) | (w4 << 2)) & 0x1fffff, 6);
  const c7 = limb(((w4 >> 19) | (w5 << 13)) & 0x1fffff, 7);
  const c8 = limb((w5 >> 8) & 0x1fffff, 8);
  const c9 = limb(((w5 >> 29) | (w6 << 3)) & 0x1fffff, 9);
  const c10 = limb(((w6 >> 18) | (w7 << 14)) & 0x1fffff, 10);
  const c11 = limb((w7 >> 7), 11);
  reduceColumns(
    out,
    a0 * b0 + c0,
    a0 * b1 + a1 * b0 + c1,
    a0 * b2 + a1 * b1 + a2 * b0 + c2,
    a0 * b3 + a1 * b2 + a2 * b1 + a3 * b0 + c3,
    a0 * b4 + a1 * b3 + a2 * b2 + a3 * b1 + a4 * b0 + c4,
    a0 * b5 + a1 * b4 + a2 * b3 + a3 * b2 + a4 * b1 + a5 * b0 + c5,
    a0 * b6 + a1 * b5 + a2 * b4 + a3 * b3 + a4 * b2 + a5 * b1 + a6 * b0 + c6,
    a0 * b7 + a1 * b6 + a2 * b5 + a3 * b4 + a4 * b3 + a5 * b2 + a6 * b1 + a7 * b0 + c7,
    a0 * b8 + a1 * b7 + a2 * b6 + a3 * b5 + a4 * b4 + a5 * b3 + a6 * b2 + a7 * b1 + a8 * b0 + c8,
    a0 * b9 + a1 * b8 + a2 * b7 + a3 * b6 + a4 * b5 + a5 * b4 + a6 * b3 + a7 * b2 + a8 * b1 + a9 * b0 + c9,
    a0 * b10 + a1 * b9 + a2 * b8 + a3 * b7 + a4 * b6 + a5 * b5 + a6 * b4 + a7 * b3 + a8 * b2 + a9 * b1 + a10 * b0 + c10,
    a0 * b11 + a1 * b10 + a2 * b9 + a3 * b8 + a4 * b7 + a5 * b6 + a6 * b5 + a7 * b4 + a8 * b3 + a9 * b2 + a10 * b1 + a11 * b0 + c11,
    a1 * b11 + a2 * b10 + a3 * b9 + a4 * b8 + a5 * b7 + a6 * b6 + a7 * b5 + a8 * b4 + a9 * b3 + a10 * b2 + a11 * b1,
    a2 * b11 + a3 * b10 + a4 * b9 + a5 * b8 + a6 * b7 + a7 * b6 + a8 * b5 + a9 * b4 + a10 * b3 + a11 * b2,
    a3 * b11 + a4 * b10 + a5 * b9 + a6 * b8 + a7 * b7 + a8 * b6 + a9 * b5 + a10 * b4 + a11 * b3,
    a4 * b11 + a5 * b10 + a6 * b9 + a7 * b8 + a8 * b7 + a9 * b6 + a10 * b5 + a11 * b4,
    a5 * b11 + a6 * b10 + a7 * b9 + a8 * b8 + a9 * b7 + a10 * b6 + a11 * b5,
    a6 * b11 + a7 * b10 + a8 * b9 + a9 * b8 + a10 * b7 + a11 * b6,
    a7 * b11 + a8 * b10 + a9 * b9 + a10 * b8 + a11 * b7,
    a8 * b11 + a9 * b10 + a10 * b9 + a11 * b8,
    a9 * b11 + a10 * b10 + a11 * b9,
    a10 * b11 + a11 * b10,
    a11 * b11,
    0,
  );
}

/** out = a 64-byte little-endian number, reduced modulo the group order. */
export function fromWide(out: usize, wide: usize): void {
  const u0 = load<u32>(wide, 0);
  const u1 = load<u32>(wide, 4);
  const u2 = load<u32>(wide, 8);
  const u3 = load<u32>(wide, 12);
  const u4 = load<u32>(wide, 16);
  const u5 = load<u32>(wide, 20);
  const u6 = load<u32>(wide, 24);
  const u7 = load<u32>(wide, 28);
  const u8 = load<u32>(wide, 32);
  const u9 = load<u32>(wide, 36);
  const u10 = load<u32>(wide, 40);
  const u11 = load<u32>(wide, 44);
  const u12 = load<u32>(wide, 48);
  const u13 = load<u32>(wide, 52);
  const u14 = load<u32>(wide, 56);
  const u15 = load<u32>(wide, 60);
  const z0 = limb(u0 & 0x1fffff, 0);
  const z1 = limb(((u0 >> 21) | (u1 << 11)) & 0x1fffff, 1);
  const z2 = limb((u1 >> 10) & 0x1fffff, 2);
  const z3 = limb(((u1 >> 31) | (u2 << 1)) & 0x1fffff, 3);
  const z4 = limb(((u2 >> 20) | (u3 << 12)) & 0x1fffff, 4);
  const z5 = limb((u3 >> 9) & 0x1fffff, 5);
  const z6 = limb(((u3 >> 30) | (u4 << 2)) & 0x1fffff, 6);
  const z7 = limb(((u4 >> 19) | (u5 << 13)) & 0x1fffff, 7);
  const z8 = limb((u5 >> 8) & 0x1fffff, 8);
  const z9 = limb(((u5 >> 29) | (u6 << 3)) & 0x1fffff, 9);
  const z10 = limb(((u6 >> 18) | (u7 << 14)) & 0x1fffff, 10);
  const z11 = limb((u7 >> 7) & 0x1fffff, 11);
  const z12 = limb(((u7 >> 28) | (u8 << 4)) & 0x1fffff, 12);
  const z13 = limb(((u8 >> 17) | (u9 << 15)) & 0x1fffff, 13);
  const z14 = limb((u9 >> 6) & 0x1fffff, 14);
  const z15 = limb(((u9 >> 27) | (u10 << 5)) & 0x1fffff, 15);
  const z16 = limb(((u10 >> 16) | (u11 << 16)) & 0x1fffff, 16);
  const z17 = limb((u11 >> 5) & 0x1fffff, 17);
  const z18 = limb(((u11 >> 26) | (u12 << 6)) & 0x1fffff, 18);
  const z19 = limb(((u12 >> 15) | (u13 << 17)) & 0x1fffff, 19);
  const z20 = limb((u13 >> 4) & 0x1fffff, 20);
  const z21 = limb(((u13 >> 25) | (u14 << 7)) & 0x1fffff, 21);
  const z22 = limb(((u14 >> 14) | (u15 << 18)) & 0x1fffff, 22);
  const z23 = limb((u15 >> 3), 23);
  reduceColumns(out, z0, z1, z2, z3, z4, z5, z6, z7, z8, z9, z10, z11, z12, z13, z14, z15, z16, z17, z18, z19, z20, z21, z22, z23);
}
