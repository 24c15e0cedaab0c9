import { enclaveMain } from "@mobilecoin-ts/enclave/trusted";
import { ShardProgram } from "@mobilecoin-ts/fog-shards/trusted";
import { createPartitionTasks } from "@mobilecoin-ts/oblivious";
import { ledgerEnclave, SIGNED_CAPACITY_VARIABLE } from "../calls/index.ts";
import { KeyImageService } from "./key-image-service.ts";
import { OutputHandlers } from "./output-handlers.ts";

enclaveMain({
  declaration: ledgerEnclave,
  bundle: new URL(import.meta.url),
  tasks: createPartitionTasks(),
  setup: ({ platform, pool }) => {
    // On SGX, only the signed manifest can set this variable.
    const outputs = new OutputHandlers(Number(process.env[SIGNED_CAPACITY_VARIABLE] ?? 0));
    const keyImages = new KeyImageService(pool, outputs);
    const program = new ShardProgram(platform, keyImages);
    return {
      ...program.handlers,
      ...outputs.bind(program.endpoint),
      async openMap(size) {
        await keyImages.openMap(size);
        return {};
      },
      async addBlocks(blocks) {
        await keyImages.addBlocks(blocks);
        return {};
      },
      async finishLoading() {
        await keyImages.finishLoading();
        return {};
      },
    };
  },
});
