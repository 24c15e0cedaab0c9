/** A claim could not be proved. Either the code is wrong, or it needs reasoning that the checker lacks. */
export class ProofError extends Error {}

/** Rejects the current claim. @throws ProofError always. */
export function reject(reason: string): never {
  throw new ProofError(reason);
}
