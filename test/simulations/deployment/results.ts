const OUTCOMES = ["passed", "failed", "skipped"] as const;
export type Outcome = (typeof OUTCOMES)[number];

/** Returns the line that reports a check. Results leave the sandbox as these lines, and are counted outside it. */
export function resultLine(outcome: Outcome, text: string): string {
  return `${outcome}: ${text.replaceAll("\n", "\n    ")}`;
}

/** Returns the outcome that a line reports, or undefined if it is not a result. */
export function outcomeOf(line: string): Outcome | undefined {
  return OUTCOMES.find((outcome) => line.startsWith(`${outcome}: `));
}

/** Runs a check, prints its result, and returns whether it passed. */
export async function check(
  name: string,
  run: () => unknown,
  print: (line: string) => void,
): Promise<boolean> {
  try {
    await run();
    print(resultLine("passed", name));
    return true;
  } catch (error) {
    print(resultLine("failed", `${name}\n${error instanceof Error ? error.message : String(error)}`));
    return false;
  }
}
