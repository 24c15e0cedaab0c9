import type { Session } from "./session.ts";

/**
 * Runs the recovery scan. The resulting snapshot must report that it includes non-Fog funds, and the oracle checks that
 * it really does.
 */
export async function recover(session: Session): Promise<void> {
  session.log("recover");
  const { value: snapshot } = await session.attempt("recover", () => session.wallet.recover());
  if (snapshot === undefined) return;
  session.recordSnapshot(snapshot);
  if (snapshot.coverage.kind === "fogOnly")
    session.fail("hiddenFunds", "recover() did not extend the coverage");
}
