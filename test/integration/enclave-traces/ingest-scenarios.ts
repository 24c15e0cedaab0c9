import { concat, cryptoBoxEncrypt } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import { encryptFogHint, fakeFogHint, txOutCodec } from "@mobilecoin-ts/transaction";
import { addressIn, addressingTask } from "../../../packages/fog/ingest/src/enclave/addressed-records.ts";
import type { TxOutsToScan } from "../../../packages/fog/ingest/src/enclave-api/index.ts";
import { FogUser } from "../../../packages/fog/ingest/src/testing/fog-user.ts";
import { ingestProgram, scanBlock } from "../../../packages/fog/ingest/src/testing/ingest-programs.ts";
import type { Scenario, Scenarios } from "./execution-trace.ts";

export type Hint = (ingressPublicKey: Point) => Uint8Array;

export const user = new FogUser();
const address = user.account.defaultSubaddress;
/** The public part of every output. */
const output = user.output(1n, Point.BASE.encode());

export const toUser: Hint = (key) => encryptFogHint(key, address);
export const toOtherUser: Hint = (key) => encryptFogHint(key, new FogUser().account.defaultSubaddress);
export const toOtherFog: Hint = () => encryptFogHint(Point.BASE, address);
export const withoutFog: Hint = () => fakeFogHint();
export const wrongPadding: Hint = (key) =>
  cryptoBoxEncrypt(key, concat(address.viewPublicKey, Uint8Array.of(0x2a, 0x2b)));

/** Returns a block with one output per hint. The outputs differ only in their hints. */
export function createBlock(hints: readonly Hint[], ingressPublicKey: Uint8Array): TxOutsToScan {
  return {
    blockIndex: 5n,
    firstGlobalIndex: 100n,
    timestamp: 1_700_000_000n,
    txOuts: hints.map((hint) =>
      txOutCodec.encode({ ...output, eFogHint: hint(Point.decode(ingressPublicKey)) }),
    ),
  };
}

/** Scans a block with the `earlier` hints, and then traces a block with the `traced` hints. */
function scan(earlier: readonly Hint[], traced: readonly Hint[]): Scenario {
  return async (trace) => {
    // The pool runs its task on this thread, so that the trace includes the task and its messages.
    const addressRecords = addressIn({ size: 2, run: async (_task, input) => addressingTask(input) });
    const program = await ingestProgram({ addressRecords });
    const { ingressPublicKey, egressKey } = program.init({
      responderId: "ingest.test:8453",
      userCapacity: 64,
    });
    const [first, second] = [earlier, traced].map((hints) => createBlock(hints, ingressPublicKey));
    const before = await scanBlock(program, first!);
    const { records } = await trace(() => scanBlock(program, second!));
    return `${user.find([...before.records, ...records], egressKey.publicKey).length} found`;
  };
}

export const ingestScenarios: Scenarios = {
  "first payments to two users": scan([withoutFog], [toUser, toOtherUser]),
  "later payments to one user": scan([toUser], [toUser, toUser]),
  "no Fog": scan([withoutFog], [withoutFog, withoutFog]),
  "another Fog, and wrong padding": scan([withoutFog], [toOtherFog, wrongPadding]),
};

/** Returns enough hints that a block is split between two workers. */
const fillBlock = (hint: Hint) => Array.from({ length: 18 }, () => hint);

export const ingestBatchScenarios: Scenarios = {
  "no Fog": scan([withoutFog], fillBlock(withoutFog)),
  "one user": scan([toUser], fillBlock(toUser)),
};
