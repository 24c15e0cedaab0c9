/**
 * A spend reserves its inputs only once the journal has it, so two tabs that build at the same moment can select the same
 * ones. One transaction then fails. Tabs therefore build an account's spends one at a time.
 */

/** A frozen tab or a recipient's slow server can delay a build indefinitely, so the next one waits at most this long. */
export const MAX_WAIT_MS = 10_000;

/**
 * Runs `build` once no tab is building another spend of the account, and returns its result.
 *
 * @param scope the name that identifies the account and its network
 */
export async function buildInTurn<T>(scope: string, build: () => Promise<T>): Promise<T> {
  const turn = Promise.withResolvers<void>();
  const done = Promise.withResolvers<void>();
  const timer = setTimeout(turn.resolve, MAX_WAIT_MS);
  navigator.locks
    .request(`mobilecoin-wallet building ${scope}`, () => {
      turn.resolve();
      return done.promise;
    })
    // The lock only avoids a conflict. The journal and the ledger prevent a double spend without it.
    .catch(() => turn.resolve());
  await turn.promise;
  clearTimeout(timer);

  try {
    return await build();
  } finally {
    done.resolve();
  }
}
