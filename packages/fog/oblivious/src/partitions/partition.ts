// Both ends of the protocol between a partitioned map and the threads that own its partitions. A request is an operation
// byte and its arguments. A reply is a status byte and the results.

import { concat, releaseBytes } from "@mobilecoin-ts/crypto";
import { ObliviousError } from "../error.ts";
import { type LookUpAnswers, ObliviousMap } from "../oblivious-map.ts";
import { ALIAS_SIZE, type Entries } from "./batch-router.ts";

const REQUESTS = { open: 0, load: 1, finishLoading: 2, lookUp: 3, delete: 4 } as const;
const STATUSES = ["Ok", "Full", "Memory", "Argument", "Damaged", "StashFull"] as const;

/** Loads are sent in small requests, because the memory allocator retains the space that large ones have used. */
const ENTRIES_PER_REQUEST = 1024;

/** Threads in the same enclave, each of which serves `createPartitionTasks()`. */
export interface PartitionThreads {
  /** The number of threads, which is the number of partitions. */
  readonly size: number;
  run(task: "partition", input: Uint8Array, thread: number): Promise<Uint8Array>;
}

/**
 * Returns the task that makes a thread the owner of one partition. The task takes ownership of each request's buffer, and
 * its reply is valid until the next request.
 */
export function createPartitionTasks(): { readonly partition: (request: Uint8Array) => Uint8Array } {
  let map: ObliviousMap | undefined;
  let valueSize = 0;
  const serve = (request: number | undefined, body: Uint8Array): Uint8Array[] => {
    if (request === REQUESTS.open) {
      const [capacity = 0, size = 0] = new Float64Array(body.slice().buffer);
      valueSize = size;
      map = new ObliviousMap({ capacity, keySize: ALIAS_SIZE, valueSize });
      return [];
    }
    if (map === undefined) throw new ObliviousError("Damaged", "its thread restarted and lost its entries");
    if (request === REQUESTS.lookUp) {
      const { codes, values } = map.lookUp(body.subarray(valueSize), body.subarray(0, valueSize));
      return [codes, values];
    }
    if (request === REQUESTS.load) {
      const keyBytes = (body.length / (ALIAS_SIZE + valueSize)) * ALIAS_SIZE;
      map.load(body.subarray(0, keyBytes), body.subarray(keyBytes));
    } else if (request === REQUESTS.delete) {
      for (let at = 0; at < body.length; at += ALIAS_SIZE) map.delete(body.subarray(at, at + ALIAS_SIZE));
    } else {
      map.finishLoading();
    }
    return [];
  };
  let reply: Uint8Array = new Uint8Array(0);
  return {
    partition(request) {
      releaseBytes(reply);
      try {
        const results = serve(request[0], request.subarray(1));
        reply = concat(Uint8Array.of(STATUSES.indexOf("Ok")), ...results);
        for (const bytes of [request, ...results]) releaseBytes(bytes);
      } catch (error) {
        if (!(error instanceof ObliviousError)) throw error;
        reply = concat(Uint8Array.of(STATUSES.indexOf(error.code)), new TextEncoder().encode(error.message));
      }
      return reply;
    },
  };
}

/** An `ObliviousMap` in another thread. */
export class Partition {
  readonly #threads: PartitionThreads;
  readonly #index: number;

  constructor(threads: PartitionThreads, index: number) {
    this.#threads = threads;
    this.#index = index;
  }

  async open(capacity: number, valueSize: number): Promise<void> {
    await this.#send(REQUESTS.open, new Uint8Array(Float64Array.of(capacity, valueSize).buffer));
  }

  async load({ keys, values }: Entries): Promise<void> {
    const count = keys.length / ALIAS_SIZE;
    const valueSize = values.length / count;
    for (let start = 0; start < count; start += ENTRIES_PER_REQUEST) {
      const end = start + ENTRIES_PER_REQUEST;
      await this.#send(
        REQUESTS.load,
        keys.subarray(start * ALIAS_SIZE, end * ALIAS_SIZE),
        values.subarray(start * valueSize, end * valueSize),
      );
    }
  }

  async delete(keys: Uint8Array): Promise<void> {
    await this.#send(REQUESTS.delete, keys);
  }

  async finishLoading(): Promise<void> {
    await this.#send(REQUESTS.finishLoading);
  }

  async lookUp(keys: Uint8Array, missing: Uint8Array): Promise<LookUpAnswers> {
    const count = keys.length / ALIAS_SIZE;
    const reply = await this.#send(REQUESTS.lookUp, missing, keys);
    return { codes: reply.subarray(0, count), values: reply.subarray(count) };
  }

  async #send(request: number, ...parts: Uint8Array[]): Promise<Uint8Array> {
    const input = concat(Uint8Array.of(request), ...parts);
    let reply: Uint8Array;
    try {
      reply = await this.#threads.run("partition", input, this.#index);
    } catch (cause) {
      throw new ObliviousError("Damaged", `partition ${this.#index}: its thread failed`, cause);
    }
    releaseBytes(input);
    const [status, body] = [STATUSES[reply[0]!]!, reply.subarray(1)];
    if (status === "Ok") return body;
    throw new ObliviousError(status, `partition ${this.#index}: ${new TextDecoder().decode(body)}`);
  }
}
