/** Rotates an ingest enclave's egress key several times at the default capacity, and prints each scan's record count. */
import { txOutCodec } from "@mobilecoin-ts/transaction";
import { DEFAULT_USER_CAPACITY } from "../../../packages/fog/ingest/src/server/ingest-server-options.ts";
import { outputToNobody } from "../../../packages/fog/ingest/src/testing/fog-user.ts";
import { ingestProgram, scanBlock } from "../../../packages/fog/ingest/src/testing/ingest-programs.ts";

const program = await ingestProgram();
program.init({ responderId: "ingest.test:8453", userCapacity: DEFAULT_USER_CAPACITY });
const txOuts = [txOutCodec.encode(outputToNobody())];
for (const blockIndex of [1n, 2n, 3n, 4n]) {
  const { records } = await scanBlock(program, {
    blockIndex,
    firstGlobalIndex: blockIndex,
    timestamp: 1n,
    txOuts,
  });
  process.stdout.write(`${records.length}\n`);
  program.newEgressKey();
}
