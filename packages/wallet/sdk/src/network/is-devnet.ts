import type { Network } from "./network.ts";

/** Returns whether a description is a devnet's own, which lists all of its nodes at their local addresses. */
export function isDevnet({ developmentRoot, consensus }: Network): boolean {
  return (
    developmentRoot !== undefined && consensus.every((uri) => uri.startsWith("insecure-mc://localhost:"))
  );
}
