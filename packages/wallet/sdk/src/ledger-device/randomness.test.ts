import { Point, Scalar } from "@mobilecoin-ts/curve";
import { RandomnessAudit } from "@mobilecoin-ts/curve/internal";
import { commit } from "@mobilecoin-ts/transaction";
import { test } from "vitest";
import { MOB } from "../testing/people.ts";
import { deviceWallet } from "./testing/device-wallet.ts";

test("the host draws a fresh pseudo-output blinding for a transaction that the device signs", async () => {
  const { wallet, ledger } = await deviceWallet([MOB, MOB]);
  using audit = new RandomnessAudit();
  await wallet.pay({ to: wallet.address, amount: MOB });
  const pseudoOutput = Point.decode(ledger.proposed[0]!.signature.pseudoOutputCommitments[0]!);
  audit.claimPrivateKey("the blinding", pseudoOutput.subtract(commit(MOB, Scalar.ZERO, 0n)).encode());
});
