// SipHash-1-3 (Aumasson, Bernstein 2012). A keyed hash prevents an attacker who chooses keys from predicting their
// buckets.

/** Hashes `length` bytes, which must be a multiple of 8, with the 16-byte key at `secret`. */
export function sipHash(secret: usize, bytes: usize, length: u32): u64 {
  const k0 = load<u64>(secret);
  const k1 = load<u64>(secret, 8);
  let v0 = k0 ^ 0x736f6d6570736575;
  let v1 = k1 ^ 0x646f72616e646f6d;
  let v2 = k0 ^ 0x6c7967656e657261;
  let v3 = k1 ^ 0x7465646279746573;
  for (let i: u32 = 0; i <= length; i += 8) {
    // The last word contains only the message length.
    const word = i === length ? u64(length) << 56 : load<u64>(bytes + i);
    v3 ^= word;
    v0 += v1;
    v1 = rotl(v1, 13) ^ v0;
    v0 = rotl(v0, 32);
    v2 += v3;
    v3 = rotl(v3, 16) ^ v2;
    v0 += v3;
    v3 = rotl(v3, 21) ^ v0;
    v2 += v1;
    v1 = rotl(v1, 17) ^ v2;
    v2 = rotl(v2, 32);
    v0 ^= word;
  }
  v2 ^= 0xff;
  for (let round = 0; round < 3; round++) {
    v0 += v1;
    v1 = rotl(v1, 13) ^ v0;
    v0 = rotl(v0, 32);
    v2 += v3;
    v3 = rotl(v3, 16) ^ v2;
    v0 += v3;
    v3 = rotl(v3, 21) ^ v0;
    v2 += v1;
    v1 = rotl(v1, 17) ^ v2;
    v2 = rotl(v2, 32);
  }
  return v0 ^ v1 ^ v2 ^ v3;
}
