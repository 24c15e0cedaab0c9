import { DEVNET_FEE_VIEW_KEY, type Devnet } from "@mobilecoin-ts/devnet";
import { verifyLedger } from "@mobilecoin-ts/ledger-store";
import { formatTokenAmount } from "@mobilecoin-ts/sdk";
import { matchViewKey, TOTAL_MOB, UNITS_PER_MOB } from "@mobilecoin-ts/transaction";
import { allActors, type Cast, mobOf } from "./cast.ts";
import { count, expectThat, milliseconds, type Narrator, timed } from "./narrator.ts";

/** Verifies the whole ledger, and checks that the balances and fees add up to the total MOB supply. */
export async function showClosingBalance(narrator: Narrator, devnet: Devnet, cast: Cast): Promise<void> {
  narrator.step("The final ledger");
  const { value: summary, ms } = await timed(() => verifyLedger(devnet.store));
  const blocks = devnet.store.blockCount();
  expectThat(BigInt(summary.blocks) === blocks, "every block of the ledger was verified");
  narrator.say(
    `${count(summary.blocks, "block")} verified from the origin, with ${count(summary.txOuts, "output")}, ` +
      `${count(summary.keyImages, "key image")}, ${count(summary.signatures, "signature")}: ${milliseconds(ms)}.`,
  );
  await Promise.all(allActors(cast).map(({ wallet }) => wallet.sync()));
  for (const one of allActors(cast)) narrator.say(`${one.name.padEnd(9)} ${formatTokenAmount(mobOf(one))}`);
  const fees = feesIn(devnet);
  const sum = allActors(cast).reduce((total, one) => total + mobOf(one), fees);
  narrator.say(
    `Total: ${formatTokenAmount(sum)}, including ${formatTokenAmount(fees)} in fees paid to the enclaves' fee recipient.`,
  );
  expectThat(sum === TOTAL_MOB * UNITS_PER_MOB, `balances and fees add up to ${TOTAL_MOB} MOB`);
  narrator.say("No MOB was created or lost.");
}

/** Returns the total paid to the fee recipient, in picoMOB. Outputs that do not match its view key are skipped. */
function feesIn({ store }: Devnet): bigint {
  let fees = 0n;
  for (let index = 1n; index < store.blockCount(); index++) {
    for (const output of store.blockContents(index).outputs) {
      const match = matchViewKey(output, DEVNET_FEE_VIEW_KEY);
      if (match.matches) fees += match.amount.value;
    }
  }
  return fees;
}
