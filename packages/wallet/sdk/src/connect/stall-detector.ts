/**
 * After a phone changes networks, its pooled connections accept requests and never respond. A read that is silent for much
 * longer than similar reads is therefore cancelled, which closes its connection, and is sent again. A slow link looks the
 * same, so the number of cancellations is limited, and the last attempt has the full timeout. Proposals are never cancelled.
 *
 * An enclave cannot cancel its work, so each repeated query adds to a slow server's load. A handshake that has just succeeded
 * proves that the link is alive, so the query after it has the full timeout too.
 */

import { Code, ConnectError, createContextValues } from "@connectrpc/connect";
import { type Clock, pause } from "@mobilecoin-ts/runtime";
import { isBytes } from "@mobilecoin-ts/runtime/internal";
import { AuthMessageSchema, MessageSchema } from "@mobilecoin-ts/wire/gen/attest_pb";
import { ConsensusClientAPI } from "@mobilecoin-ts/wire/gen/consensus_client_pb";
import { STALLED } from "../network/call-failure.ts";
import { ON_PROGRESS, TIMEOUT_MS } from "./http-transport.ts";
import type { ReconnectingTransport, ServiceTransport } from "./service-transport.ts";

/**
 * The shortest silence that ends each attempt of a read. After one stall, the pool's other connections are probably dead
 * too, so later attempts allow only for a new TLS connection over a mobile link.
 */
const MIN_SILENCES_MS = [3_000, 1_500, 1_500, 1_500, 1_500];
/** How many times slower than expected a read can be before it counts as stalled. */
const TOLERANCE = 2;
/** Silence is counted in ticks, so that a blocked or suspended thread does not look like a dead connection. */
const TICK_MS = 500;
/** How long a handshake proves that the link is alive. A slow device needs seconds to verify the enclave's evidence. */
const HANDSHAKE_PROOF_MS = 5_000;

interface History {
  silenceMs: number;
  stalls: number;
}

/** Learns how long a link's reads take, and replaces the connections on which they stall. */
export class StallDetector {
  readonly #clock: Clock;
  /** The longest silence during the latest successful read of each kind, and the number of stalls since then. */
  readonly #kinds = new Map<string, History>();
  /** The longest silence during the latest successful read of any kind. */
  #latestMs = Number.POSITIVE_INFINITY;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Wraps a transport so that it repeats stalled reads during the first half of their timeout. A session's encrypted message
   * cannot be repeated, so it fails with `UNAVAILABLE`, and the caller retries in a new session.
   */
  watch(transport: ReconnectingTransport): ServiceTransport {
    let running = 0;
    /** The time until which the session's first query counts as directly following its handshake. */
    let provenUntil = Number.NEGATIVE_INFINITY;
    const send: ServiceTransport["unary"] = (...call) => {
      running++;
      return transport.unary(...call).finally(() => running--);
    };
    return {
      unary: async (method, signal, timeoutMs, header, input, values = createContextValues()) => {
        if (method.parent.typeName === ConsensusClientAPI.typeName)
          return send(method, signal, timeoutMs, header, input, values);

        const isQuery = method.input.typeName === MessageSchema.typeName;
        const isLinkProven = isQuery && this.#clock.now() < provenUntil;
        provenUntil = Number.NEGATIVE_INFINITY;

        const kind = `${method.parent.typeName}/${method.name} ${findSizeClass(input)}`;
        const history = this.#kinds.get(kind) ?? { silenceMs: 0, stalls: 0 };
        this.#kinds.set(kind, history);
        const totalMs = timeoutMs ?? TIMEOUT_MS;
        for (let lostMs = 0; ;) {
          const silenceMs = Math.max(
            MIN_SILENCES_MS[history.stalls] ?? Number.POSITIVE_INFINITY,
            TOLERANCE * (Math.max(this.#latestMs, history.silenceMs) + TICK_MS),
          );
          const mayCancel = !isLinkProven && lostMs + silenceMs <= totalMs / 2;
          const limitMs = mayCancel ? silenceMs : Number.POSITIVE_INFINITY;
          const leftMs = lostMs === 0 ? timeoutMs : totalMs - lostMs;
          const response = await this.#attempt(history, limitMs, signal, (limited, onProgress) =>
            send(method, limited, leftMs, header, input, values.set(ON_PROGRESS, onProgress)),
          );
          if (response !== undefined) {
            if (method.input.typeName === AuthMessageSchema.typeName)
              provenUntil = this.#clock.now() + HANDSHAKE_PROOF_MS;
            return response;
          }
          lostMs += limitMs;
          if (running === 0) transport.reconnect?.();
          if (isQuery) throw new ConnectError(STALLED, Code.Unavailable);
        }
      },
      stream: (...call) => transport.stream(...call),
      clearCookies: () => transport.clearCookies?.(),
    };
  }

  /** Returns the result of `read`, or undefined if it was cancelled after `limitMs` of silence. */
  async #attempt<T>(
    history: History,
    limitMs: number,
    signal: AbortSignal | undefined,
    read: (limited: AbortSignal, onProgress: () => void) => Promise<T>,
  ): Promise<T | undefined> {
    const stalled = new AbortController();
    const finished = new AbortController();
    let silentMs = 0;
    let longestMs = 0;
    const countSilence = async () => {
      while (silentMs < limitMs) {
        await pause(this.#clock, TICK_MS, finished.signal);
        if (finished.signal.aborted) return;
        silentMs += TICK_MS;
        longestMs = Math.max(longestMs, silentMs);
      }
      stalled.abort();
    };
    void countSilence();

    try {
      const response = await read(AbortSignal.any([stalled.signal, signal ?? stalled.signal]), () => {
        silentMs = 0;
      });
      this.#latestMs = longestMs;
      history.silenceMs = longestMs;
      history.stalls = 0;
      return response;
    } catch (error) {
      if (!stalled.signal.aborted || signal?.aborted) throw error;
      history.stalls++;
      return undefined;
    } finally {
      finished.abort();
    }
  }
}

/** Returns a number that is equal for encrypted messages of similar size, which take a similar time. */
function findSizeClass(input: object): number {
  return "data" in input && isBytes(input.data) ? Math.clz32(input.data.length) : 0;
}
