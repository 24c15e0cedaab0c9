import { enclaveMain } from "@mobilecoin-ts/enclave/trusted";
import { type GetOutputsRequest, getOutputsRequestCodec, getOutputsResponseCodec } from "@mobilecoin-ts/fog";
import { ShardError, ShardProgram } from "@mobilecoin-ts/fog-shards/trusted";
import { createPartitionTasks } from "@mobilecoin-ts/oblivious";
import { WireError } from "@mobilecoin-ts/wire";
import { ledgerEnclave } from "../calls/index.ts";
import { KeyImageService } from "./key-image-service.ts";

const NO_AAD = new Uint8Array(0);

function readOutputsRequest(plaintext: Uint8Array): GetOutputsRequest {
  try {
    return getOutputsRequestCodec.decode(plaintext);
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    // Report only the field path, because some decoding errors quote the field's contents.
    throw new ShardError("InvalidQuery", `invalid request: cannot decode ${error.path}`);
  }
}

enclaveMain({
  declaration: ledgerEnclave,
  bundle: new URL(import.meta.url),
  tasks: createPartitionTasks(),
  setup: ({ platform, pool }) => {
    const keyImages = new KeyImageService(pool);
    const program = new ShardProgram(platform, keyImages);
    return {
      ...program.handlers,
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
      readOutputsRequest: (request) => readOutputsRequest(program.endpoint().clientDecrypt(request)),
      answerOutputs: ({ channelId, response }) =>
        program.endpoint().clientEncrypt(channelId, NO_AAD, getOutputsResponseCodec.encode(response)),
    };
  },
});
