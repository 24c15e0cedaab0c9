/**
 * The enclave's two ways of answering a request for outputs. Either its host looks them up, or it holds them obliviously.
 * Once the second is chosen, by the manifest or by the host, no call reveals an index.
 */
import type { AttestedEndpoint } from "@mobilecoin-ts/attestation";
import type { EnclaveDeclaration } from "@mobilecoin-ts/enclave/declaration";
import type { EnclaveHandlers } from "@mobilecoin-ts/enclave/trusted";
import { type GetOutputsRequest, getOutputsRequestCodec, getOutputsResponseCodec } from "@mobilecoin-ts/fog";
import { ShardError } from "@mobilecoin-ts/fog-shards/trusted";
import { WireError } from "@mobilecoin-ts/wire";
import type { outputCalls } from "../calls/index.ts";
import { OutputStore } from "./output-store.ts";

const NO_AAD = new Uint8Array(0);

type Endpoint = Pick<AttestedEndpoint, "clientDecrypt" | "clientEncrypt">;

export class OutputHandlers {
  readonly #signedCapacity: number;
  #store: OutputStore | undefined;

  /** @param signedCapacity The capacity that the manifest fixes, or 0 if it leaves the choice to the host. */
  constructor(signedCapacity: number) {
    this.#signedCapacity = signedCapacity;
  }

  /** The number of outputs that the enclave can return, or undefined if its host looks them up. */
  get obliviousCount(): bigint | undefined {
    if (this.#store !== undefined) return BigInt(this.#store.txOutCount);
    return this.#signedCapacity === 0 ? undefined : 0n;
  }

  bind(endpoint: () => Endpoint): EnclaveHandlers<EnclaveDeclaration<typeof outputCalls>> {
    return {
      readOutputsRequest: (request) => {
        this.#requireHostLookup();
        return decodeRequest(endpoint().clientDecrypt(request));
      },
      answerOutputs: ({ channelId, response }) => {
        // The host must not be able to forge a response either.
        this.#requireHostLookup();
        return endpoint().clientEncrypt(channelId, NO_AAD, getOutputsResponseCodec.encode(response));
      },
      readSignedCapacity: () => ({ capacity: this.#signedCapacity }),
      openOutputs: ({ capacity }) => {
        if (this.#store !== undefined)
          throw new ShardError("InvalidState", "the map of outputs is already open");
        this.#store = new OutputStore(capacity);
        return {};
      },
      addOutputs: (outputs) => {
        this.#openedStore.add(outputs);
        return {};
      },
      finishOutputs: () => {
        this.#openedStore.finishLoading();
        return {};
      },
      getOutputs: (request) => {
        const response = this.#openedStore.answer(endpoint().clientDecrypt(request));
        return endpoint().clientEncrypt(request.channelId, NO_AAD, response);
      },
    };
  }

  get #openedStore(): OutputStore {
    if (this.#store !== undefined) return this.#store;
    throw new ShardError("InvalidState", "the enclave has no outputs; call openOutputs first");
  }

  #requireHostLookup(): void {
    if (this.obliviousCount === undefined) return;
    throw new ShardError("InvalidState", "this enclave does not reveal requests for outputs");
  }
}

function decodeRequest(plaintext: Uint8Array): GetOutputsRequest {
  try {
    return getOutputsRequestCodec.decode(plaintext);
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    // Report only the field path, because some decoding errors quote the field's contents.
    throw new ShardError("InvalidQuery", `invalid request: cannot decode ${error.path}`);
  }
}
