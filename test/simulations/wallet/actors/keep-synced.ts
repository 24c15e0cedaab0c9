import type { EventHub } from "../../../../packages/wallet/sdk/src/wallet/wallet-events.ts";
import type { Session } from "./session.ts";

/** Records every snapshot of a wallet, and switches it between following and querying until its process dies. */
export async function keepSynced(session: Session, events: EventHub): Promise<never> {
  const { wallet, world, parts } = session;
  session.recordSnapshot();
  events.watch((event) => {
    if (event.type === "snapshot") session.recordSnapshot(event.snapshot);
  });
  for (;;) {
    const polls = world.random.once(5);
    const options = polls ? { pollInterval: 2 * world.blockMs } : {};
    const stop = new AbortController();
    session.log(polls ? "polls" : "holds requests");
    void parts.clock.sleep(1 + world.random.below((polls ? 4 : 30) * world.blockMs)).then(() => stop.abort());
    await session.attempt("events()", async () => {
      for await (const _ of wallet.events({ ...options, signal: stop.signal }));
    });
  }
}
