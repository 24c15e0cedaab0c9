import type { WalletSimulation } from "./simulate-wallet.ts";

/** Formats a run's violations and its trace. */
export function describeRun({ seed, violations, trace }: WalletSimulation): string {
  return [
    violations.length === 0 ? "passed" : `failed; replay it with: npm run -s wallet-test -- --trace ${seed}`,
    ...violations.map(({ property, message }) => `${property}: ${message}`),
    ...trace,
  ].join("\n    ");
}
