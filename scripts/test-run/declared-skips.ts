/** The only skips that strict mode accepts, by the reason that a test reports. Each comment says why no setup can avoid it. */
const DECLARED_SKIPS: ReadonlySet<string> = new Set([
  // Only a patched Gramine enforces the size without SGX hardware.
  "this gramine-direct ignores the enclave size, so the sizes were not tested",
  // React Native ships only the compiler, so the matching engine has to be built from source.
  "a program is missing (set HERMES_PATH)",
  // Some hosted runners and containers have no IPv6 loopback address.
  "IPv6 is not available",
]);

/** The advice for a skip that strict mode rejects. */
export const UNDECLARED_SKIP_FIX =
  "provide what is missing, or declare the skip in scripts/test-run/declared-skips.ts";

export function isDeclaredSkip(reason: string): boolean {
  return DECLARED_SKIPS.has(reason);
}
