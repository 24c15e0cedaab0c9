/** The reads of a wallet with verified blocks, which must reach the ledger's height or report that they have not. */
import { type OpenWallet, SdkError, type Snapshot } from "@mobilecoin-ts/sdk";
import type { Cast } from "./cast.ts";
import type { Session } from "./session.ts";

const ROUNDS = 4;

const READS: readonly (readonly [string, (wallet: OpenWallet) => Promise<unknown>])[] = [
  ["sync()", (wallet) => wallet.sync()],
  ["balance()", (wallet) => wallet.balance()],
  ["history()", (wallet) => wallet.history()],
  ["maxSpendable()", (wallet) => wallet.maxSpendable()],
];

/** Reads the account repeatedly, and sometimes restarts the program or listens to its events. */
export async function readVerifiedBlocks({ world, programs }: Cast): Promise<void> {
  for (const program of programs.filter(({ device }) => device.verifiesBlocks)) {
    for (let round = 0; round < ROUNDS; round++) {
      await program.run(world.random.once(4) ? listen : read);
      if (world.random.once(4)) program.crash();
      await world.sleepUpTo(4);
    }
  }
}

async function read(session: Session): Promise<void> {
  const { wallet, world } = session;
  const [label, call] = world.random.pick(READS);
  const target = world.ledger.blockCount;
  await session.attempt(label, async () => {
    try {
      await call(wallet);
    } catch (error) {
      // Any other failure can precede the poll of the node, so that the wallet knows of no new block.
      if (isStall(error)) record(session, { label, target, hasSucceeded: false }, wallet.snapshot);
      throw error;
    }
    record(session, { label, target, hasSucceeded: true }, wallet.snapshot);
  });
}

/** Listens until the stream's first sync has succeeded or stalled, which `balance` reports. */
async function listen(session: Session): Promise<void> {
  const { wallet, world } = session;
  const stop = new AbortController();
  const target = world.ledger.blockCount;
  const listening = session.attempt("events()", async () => {
    for await (const event of wallet.events({ signal: stop.signal })) {
      if (event.type === "snapshot") session.recordSnapshot(event.snapshot);
      if (event.type === "unreachable" && isStall(event.error))
        record(session, { label: "events()", target, hasSucceeded: false }, wallet.snapshot);
    }
  });
  const { code } = await session.attempt("balance()", () => wallet.balance());
  if (code === undefined) record(session, { label: "events()", target, hasSucceeded: true }, wallet.snapshot);
  stop.abort();
  await listening;
}

function isStall(error: unknown): boolean {
  return error instanceof SdkError && error.is("NodeUnavailable") && error.data.blocksBehind !== undefined;
}

function record(
  session: Session,
  call: { readonly label: string; readonly target: bigint; readonly hasSucceeded: boolean },
  snapshot: Snapshot,
): void {
  const { by, blockCount } = session.recordSnapshot(snapshot);
  session.world.history.reads.push({ ...call, by, blockCount, behind: snapshot.freshness.behind });
}
