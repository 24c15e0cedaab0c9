/** Operations of apps that use the default schedule of `events()`, on which Fog wallets follow blocks. */
import type { TxOut } from "@mobilecoin-ts/transaction";
import { DEPOSITS, FOLLOWED_COIN } from "../world/fixtures.ts";
import { UNTRACKED_INDEX } from "../world/parties.ts";
import type { Cast } from "./cast.ts";
import type { Program } from "./program.ts";
import { recordEntries } from "./read-entries.ts";
import { recover } from "./recovery.ts";
import type { Session } from "./session.ts";

/** The number of blocks within which deposits and the other operations start. */
const SPAN = 14;

/** Opens every Fog wallet, and then pays, restarts and uses them while they follow blocks. */
export async function followBlocks(cast: Cast): Promise<void> {
  const { world } = cast;
  const programs = cast.programs.filter(({ device }) => device.usesFog && !device.verifiesBlocks);
  const onSomeProgram = (work: (session: Session) => Promise<unknown>) => () =>
    world.random.pick(programs).run(work);
  const deposit = (txOut: TxOut) => () => world.mint([txOut]);
  const actions = [
    ...DEPOSITS.map(deposit),
    () => endangerDeposit(cast),
    onSomeProgram(recover),
    onSomeProgram(issueSubaddress),
    onSomeProgram((session) => recordEntries(session, false)),
    ...programs.flatMap((program) => [() => restart(program), () => restart(program)]),
  ].filter(() => world.random.once(2));
  await Promise.all([
    ...programs.map((program) => program.run(() => world.clock.sleep(SPAN * world.blockMs))),
    ...actions.map((action) => world.sleepUpTo(SPAN).then<unknown>(action)),
  ]);
}

/** Restarts a program. If it saves first, its store usually has followed blocks whose records it has not consumed. */
async function restart(program: Program): Promise<void> {
  await program.run(async (session) => {
    if (!session.world.random.once(3)) await session.attempt("save", () => session.wallet.save());
    program.crash();
  });
  await program.run(async () => {});
}

/** Deposits an output that Fog view never reports. The programs of one store then sync, save and crash in a random order. */
async function endangerDeposit({ world, programs }: Cast): Promise<void> {
  const sharing = programs[0]!.device.programs;
  world.mint([FOLLOWED_COIN]);
  const syncAndRestart = async (program: Program) => {
    await world.sleepUpTo(4);
    if (world.random.once(2)) await program.run(sync);
    await restart(program);
    await program.run(sync);
  };
  await Promise.all(sharing.map(syncAndRestart));
}

async function sync(session: Session): Promise<void> {
  await session.attempt("sync", () => session.wallet.sync());
  session.recordSnapshot();
}

/** Starts tracking a subaddress that a deposit may already have paid. */
async function issueSubaddress(session: Session): Promise<void> {
  session.log("issues a new subaddress");
  session.wallet.trackSubaddresses(UNTRACKED_INDEX);
  const { code } = await session.attempt("sync", () => session.wallet.sync());
  if (code === undefined) session.hasSearchedNewSubaddress = true;
}
