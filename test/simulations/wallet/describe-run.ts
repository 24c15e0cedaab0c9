export interface RunReport {
  readonly seed: number;
  readonly hasRealProofs?: boolean;
  readonly isChat?: boolean;
  readonly violations: readonly { readonly property: string; readonly message: string }[];
  readonly trace: readonly string[];
  readonly counts: Readonly<Record<string, number>>;
}

/** Formats a run's violations and its trace. */
export function describeRun({ seed, hasRealProofs, isChat, violations, trace }: RunReport): string {
  const args = `--trace ${seed}${hasRealProofs ? " --real-proofs" : ""}${isChat ? " --chat" : ""}`;
  return [
    violations.length === 0 ? "passed" : `failed; replay it with: npm run -s simulate -- wallet ${args}`,
    ...violations.map(({ property, message }) => `${property}: ${message}`),
    ...trace,
  ].join("\n    ");
}
