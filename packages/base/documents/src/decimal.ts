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
