import { Point, Scalar } from "@mobilecoin-ts/curve";
import { forms } from "../packages/base/curve/src/forms.react-native.ts";
import type { BenchCase } from "./harness.ts";

/** Returns cases that compare the non-SIMD and pure JavaScript curve kernels with this engine's kernel. */
export function plainCases(): BenchCase[] {
  const scalar = Scalar.random().toBytes();
  const encoded = Point.multiplyBase(Scalar.random()).encode();
  const simd = () => Point.decode(encoded).multiply(Scalar.fromBytes(scalar)).encode();
  const multiplyWith = (form: number) => {
    const kernel = forms[form]!();
    const at = kernel.heapBase();
    const [point, product] = [at + 256, at + 256 + 2 * kernel.pointBytes()] as const;
    return () => {
      const memory = new Uint8Array(kernel.memory.buffer);
      memory.set(scalar, at);
      memory.set(encoded, at + 32);
      kernel.decodePair(point, point + kernel.pointBytes(), at + 32, at + 32);
      kernel.multiplySecret(product, at, point);
      kernel.encodePair(at + 64, at + 96, product, product);
      return memory.slice(at + 64, at + 96);
    };
  };
  return [
    { name: "point.mul.secret.plain", ours: multiplyWith(2), baselines: { simd } },
    { name: "point.mul.secret.javascript", ours: multiplyWith(3), baselines: { simd } },
  ];
}
