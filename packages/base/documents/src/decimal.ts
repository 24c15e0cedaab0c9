/** Formats an amount in smallest units as an exact decimal, by default without trailing zeros. */
export function formatDecimal(
  value: bigint,
  { decimals }: { readonly decimals: number },
  trailingZeros: "trim" | "keep" = "trim",
): string {
  const digits = String(value < 0n ? -value : value).padStart(decimals + 1, "0");
  const point = digits.length - decimals;
  const fraction = trailingZeros === "keep" ? digits.slice(point) : digits.slice(point).replace(/0+$/, "");
  return `${value < 0n ? "-" : ""}${digits.slice(0, point)}${fraction && `.${fraction}`}`;
}

/**
 * Converts the digits before and after a decimal separator to smallest units. Returns undefined if that would require
 * rounding. Trailing zeros never do. The caller validates the digits, because separators depend on the input's source.
 */
export function parseDecimal(
  { whole, fraction }: { readonly whole: string; readonly fraction: string },
  { decimals }: { readonly decimals: number },
): bigint | undefined {
  if (/[^0]/.test(fraction.slice(decimals))) return undefined;
  return BigInt(whole + fraction.slice(0, decimals).padEnd(decimals, "0"));
}
