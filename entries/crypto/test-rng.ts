export { ChaChaRng, seedFromU64, Xoshiro256StarStar } from "@mobilecoin-ts/crypto/test-rng";
