import type { WalletSimulation } from "./simulate-wallet.ts";

/** Formats a run's violations and its trace. */
export function describeRun({ seed, hasRealProofs, violations, trace }: WalletSimulation): string {
  const args = `--trace ${seed}${hasRealProofs ? " --real-proofs" : ""}`;
  return [
    violations.length === 0 ? "passed" : `failed; replay it with: npm run -s simulate -- wallet ${args}`,
    ...violations.map(({ property, message }) => `${property}: ${message}`),
    ...trace,
  ].join("\n    ");
}
