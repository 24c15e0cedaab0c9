// Converts two points between the side-by-side layout of point.ts and pairs X, Y, Z, T that hold one point per lane.

import { blendLanes, limbs, PAIR, PLAIN, setLimbs, swapLanes } from "./field";
import * as plain from "./point-plain";

/** Splits points a and b into the pairs x, y, z and t. */
export function toLanes(x: usize, y: usize, z: usize, t: usize, a: usize, b: usize): void {
  if (PLAIN) {
    plain.toLanes(x, y, z, t, a, b);
    return;
  }
  for (let k: i32 = 0; k < 5; k++) {
    const xyA = limbs(a, k);
    const xyB = limbs(b, k);
    const tzA = limbs(a + PAIR, k);
    const tzB = limbs(b + PAIR, k);
    setLimbs(x, k, blendLanes(xyA, swapLanes(xyB)));
    setLimbs(y, k, blendLanes(swapLanes(xyA), xyB));
    setLimbs(t, k, blendLanes(tzA, swapLanes(tzB)));
    setLimbs(z, k, blendLanes(swapLanes(tzA), tzB));
  }
}

/** Builds points a and b from the pairs x, y, z and t. */
export function fromLanes(a: usize, b: usize, x: usize, y: usize, z: usize, t: usize): void {
  if (PLAIN) {
    plain.fromLanes(a, b, x, y, z, t);
    return;
  }
  for (let k: i32 = 0; k < 5; k++) {
    const xs = limbs(x, k);
    const ys = limbs(y, k);
    const zs = limbs(z, k);
    const ts = limbs(t, k);
    setLimbs(a, k, blendLanes(xs, swapLanes(ys)));
    setLimbs(a + PAIR, k, blendLanes(ts, swapLanes(zs)));
    setLimbs(b, k, blendLanes(swapLanes(xs), ys));
    setLimbs(b + PAIR, k, blendLanes(swapLanes(ts), zs));
  }
}
