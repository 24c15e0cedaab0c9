import { enclaveMain } from "@mobilecoin-ts/enclave/trusted";
import { ShardProgram } from "@mobilecoin-ts/fog-shards/trusted";
import { viewEnclave } from "../enclave-api/index.ts";
import { ViewService } from "./view-service.ts";

const NOTHING = {};

enclaveMain({
  declaration: viewEnclave,
  bundle: new URL(import.meta.url),
  setup: ({ platform }) => {
    const service = new ViewService();
    return {
      ...new ShardProgram(platform, service).handlers,
      makeRoom({ capacity }) {
        service.makeRoom(capacity);
        return NOTHING;
      },
      addRecords({ records }) {
        service.add(records);
        return NOTHING;
      },
      removeRecords({ searchKeys }) {
        service.remove(searchKeys);
        return NOTHING;
      },
      finishLoading() {
        service.finishLoading();
        return NOTHING;
      },
      publish(state) {
        service.publish(state);
        return NOTHING;
      },
    };
  },
});
