/** Exact proofs of the arithmetic modulo p. */
import { requireCanonical } from "../arithmetic/canonical.ts";
import { isExactlyCongruent, requireCongruent } from "../arithmetic/congruence.ts";
import { add, divide, type Integer, multiply, scale, subtract } from "../arithmetic/integer.ts";
import { CURVE_VARIANTS, type CurveVariant } from "../kernels.ts";
import type { Claim } from "./claim.ts";
import type { CurveKernel } from "./kernel.ts";
import { getCoordinate } from "./logarithms.ts";
import { Proof } from "./proof.ts";
import { bytes, range } from "./shapes.ts";
import { P } from "./specification.ts";

/** The largest operands, in units, that the comments of each variant allow. */
const PRODUCT_UNITS = {
  fused: [
    [3, 1],
    [1, 3],
    [1.7, 1.7],
  ],
  integer: [[5.6, 3.3]],
  plain: [
    [4, 4],
    [12, 1],
  ],
} as const;
const SQUARE_UNITS = { fused: 1, integer: 2, plain: 4 } as const;

/** The point coordinates in the order in which `getCoordinates` and `setCoordinates` list them. */
const LISTED_COORDINATES = [0, 1, 3, 2];

/** Proves that `name(out, ...operands, ...extra)` computes a formula in both lanes, and returns one unit. */
export function proveFieldOperation(
  kernel: CurveKernel,
  name: string,
  units: readonly number[],
  formula: (...operands: Integer[]) => Integer,
  ...extra: number[]
): void {
  const proof = new Proof(kernel);
  const { pair, pairSize } = kernel.shapes;
  const operands = units.map((size) => proof.input(pair(size)));
  const out = proof.allocate(pairSize);
  proof.machine.call(name, out, ...operands.map(({ at }) => at), ...extra);
  for (const [lane, result] of proof.read(pair(), out).entries()) {
    requireCongruent(
      getCoordinate(result),
      formula(...operands.map(({ lanes }) => getCoordinate(lanes[lane]!))),
      P,
    );
  }
}

function listOperations(variant: CurveVariant): Claim[] {
  const claim = (
    subject: string,
    action: string,
    units: readonly number[],
    formula: (...operands: Integer[]) => Integer,
    ...extra: number[]
  ): Claim => ({
    subject,
    statement: `${action} operands of ${units.join(" and ")} units`,
    variants: [variant],
    prove: (kernel) => proveFieldOperation(kernel, subject, units, formula, ...extra),
  });
  const file = variant === "plain" ? "field-plain" : "field";
  const square = (x: Integer) => multiply(x, x);
  return [
    ...PRODUCT_UNITS[variant].map((units) =>
      claim(`field-${variant}/multiply`, "multiplies", units, multiply),
    ),
    variant === "integer"
      ? claim("field-integer/square", "squares", [SQUARE_UNITS[variant]], square)
      : claim(`field-${variant}/squareTimes`, "squares", [SQUARE_UNITS[variant]], square, 1),
    claim(`${file}/add`, "adds", [1, 1], add),
    claim(`${file}/subtract`, "subtracts", [1, 1], subtract),
    ...(variant === "plain" ? [] : [claim("field/negate", "negates", [1], (x) => scale(x, -1n))]),
  ];
}

export const FIELD_CLAIMS: readonly Claim[] = [
  ...CURVE_VARIANTS.flatMap(listOperations),
  {
    subject: "setCoordinates",
    statement: "reads any 32 bytes as a number modulo p, without the highest bit",
    prove(kernel) {
      const proof = new Proof(kernel);
      const from = proof.reserve(128);
      const numbers = range(4).map((i) => getCoordinate(proof.input(bytes(256), from + 32 * i).lanes[0]!));
      const out = proof.allocate(kernel.shapes.point.size);
      proof.machine.call("setCoordinates", out, from);
      const result = proof.read(kernel.shapes.point, out)[0]!;
      for (const [i, coordinate] of LISTED_COORDINATES.entries()) {
        requireCongruent(getCoordinate(result, coordinate), divide(numbers[i]!, 255).remainder, P);
      }
    },
  },
  {
    subject: "getCoordinates",
    statement: "writes the canonical bytes of each coordinate",
    prove(kernel) {
      const proof = new Proof(kernel);
      const point = proof.input(kernel.shapes.point);
      const out = proof.allocate(128);
      proof.machine.call("getCoordinates", out, point.at);
      for (const [i, coordinate] of LISTED_COORDINATES.entries()) {
        const result = getCoordinate(proof.read(bytes(256), out + 32 * i)[0]!);
        requireCanonical(result, P, (x) =>
          isExactlyCongruent(x, getCoordinate(point.lanes[0]!, coordinate), P),
        );
      }
    },
  },
];
