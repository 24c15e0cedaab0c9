import { enclaveMain } from "@mobilecoin-ts/enclave/trusted";
import { ShardProgram } from "@mobilecoin-ts/fog-shards/trusted";
import { createPartitionTasks } from "@mobilecoin-ts/oblivious";
import { viewEnclave } from "../enclave-api/index.ts";
import { ViewService } from "./view-service.ts";

const NOTHING = {};

enclaveMain({
  declaration: viewEnclave,
  bundle: new URL(import.meta.url),
  tasks: createPartitionTasks(),
  setup: ({ platform, pool }) => {
    const service = new ViewService(pool);
    return {
      ...new ShardProgram(platform, service).handlers,
      async makeRoom({ capacity }) {
        await service.makeRoom(capacity);
        return NOTHING;
      },
      async addPackedRecords(records) {
        await service.addPacked(records);
        return NOTHING;
      },
      async removeRecords({ searchKeys }) {
        await service.remove(searchKeys);
        return NOTHING;
      },
      async finishLoading() {
        await service.finishLoading();
        return NOTHING;
      },
      publish(state) {
        service.publish(state);
        return NOTHING;
      },
    };
  },
});
