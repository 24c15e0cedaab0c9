import { d } from "@mobilecoin-ts/crypto";
import { blockVersion, type TxOut, txDigestible, txOutCodec } from "@mobilecoin-ts/transaction";
import { f, mapped, message } from "@mobilecoin-ts/wire";
import { recipientKeysCodec } from "../enclave-api/init.ts";
import { deriveFeeOutputs, type FeeOutputsOptions } from "../enclave-outputs.ts";
import type { FeeAmount } from "../fee-amounts.ts";
import type { Task } from "./task.ts";
import { decodeTx } from "./tx-decoding.ts";

interface FeeJob extends Omit<FeeOutputsOptions<Uint8Array>, "blockVersion"> {
  readonly blockVersion: number;
}

const feeAmountCodec = message<FeeAmount>("FeeAmount", {
  amount: f.message(
    1,
    message<FeeAmount["amount"]>("Amount", {
      // The host can observe the length of a job, so these have a fixed width, even if they are zero.
      value: f.fixed64(1, { required: true }),
      tokenId: f.fixed64(2, { required: true }),
    }),
  ),
  counter: f.uint64(2),
});

/** Hashes encoded transactions like decoded ones, with only one decoded transaction in memory at a time. */
const encodedTxsDigestible = d.list(d.from(decodeTx, txDigestible));

/** Derives a block's fee outputs, whose keys depend on a hash of all its transactions. */
export const feeTask: Task<FeeJob, readonly TxOut[]> = {
  name: "fees",
  input: message<FeeJob>("FeeJob", {
    blockVersion: f.uint32(1),
    parentBlockId: f.bytes(2),
    recipient: f.message(3, recipientKeysCodec),
    amounts: f.repeated(4, feeAmountCodec),
    transactions: f.repeatedBytesViews(5),
  }),
  output: mapped(
    message<{ readonly outputs: readonly TxOut[] }>("FeeOutputs", { outputs: f.repeated(1, txOutCodec) }),
    ({ outputs }) => outputs,
    (outputs) => ({ outputs }),
  ),
  run: (job) =>
    deriveFeeOutputs({ ...job, blockVersion: blockVersion(job.blockVersion) }, encodedTxsDigestible),
};
