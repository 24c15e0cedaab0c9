import { CurveError, Scalar } from "@mobilecoin-ts/curve";
import { byteArray, mapped, refuseValue, type Shape, text, u64 } from "@mobilecoin-ts/documents";

/** The schema for a u64 written as a decimal string. */
export const u64Text: Shape<bigint> = mapped(
  text,
  (digits) => {
    if (!/^[0-9]{1,20}$/.test(digits)) throw refuseValue("is not a string of decimal digits");
    return u64.read(BigInt(digits));
  },
  (value) => value.toString(),
);

/** The schema for a canonical scalar, written as a list of 32 byte values. */
export const scalarShape: Shape<Scalar> = mapped(
  byteArray(32),
  (bytes) => {
    try {
      return Scalar.fromBytes(bytes);
    } catch (cause) {
      if (!(cause instanceof CurveError)) throw cause;
      throw refuseValue("is not a canonical scalar");
    }
  },
  (scalar) => scalar.toBytes(),
);
