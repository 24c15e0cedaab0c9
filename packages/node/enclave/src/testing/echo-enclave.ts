import { AttestedEndpoint } from "@mobilecoin-ts/attestation";
import { concat } from "@mobilecoin-ts/crypto";
import { systemRandom } from "@mobilecoin-ts/curve";
import {
  clientSessionHandlers,
  enclaveMain,
  evidenceHandlers,
  sealedKey,
  sealingFor,
} from "../trusted/index.ts";
import { echoEnclave } from "./echo-declaration.ts";

interface Started {
  readonly endpoint: AttestedEndpoint;
  readonly key: Uint8Array;
}

class EchoError extends Error {
  readonly code = "NotInitialized";
}

enclaveMain({
  declaration: echoEnclave,
  bundle: new URL(import.meta.url),
  setup: ({ platform }) => {
    let started: Started | undefined;
    const required = (): Started => {
      if (started === undefined) throw new EchoError("the enclave is not initialized; call init first");
      return started;
    };
    return {
      ...evidenceHandlers(() => required().endpoint),
      ...clientSessionHandlers(() => required().endpoint),
      init({ responderId, sealedKey: earlier }) {
        const { key, sealed } = sealedKey(sealingFor(platform, "echo key"), earlier, () => systemRandom(32));
        started = { key, endpoint: new AttestedEndpoint({ platform, clientResponderId: responderId }) };
        return sealed;
      },
      query(request) {
        const { endpoint, key } = required();
        const question = endpoint.clientDecrypt(request);
        return endpoint.clientEncrypt(request.channelId, request.aad, concat(key, question));
      },
    };
  },
});
