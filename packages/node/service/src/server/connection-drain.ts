/**
 * While a server drains, a load balancer sends its clients' new connections elsewhere. A client with connections to both servers
 * loses its sessions, so every connection that is open during a drain closes, even if the server has recovered by then.
 */
import type { ServerResponse } from "node:http";
import type { Socket } from "node:net";

/** A connection that has been idle for this long is closed without waiting for a request. A busier one could lose a request. */
const MIN_IDLE_MS = 500;

interface Http1Connection {
  readonly openedAt: number;
  /** The response in progress. */
  response: ServerResponse | undefined;
  idleSince: number;
}

export class ConnectionDrain {
  readonly #isDraining: () => boolean;
  readonly #connections = new Map<Socket, Http1Connection>();
  #drainedAt = Number.NEGATIVE_INFINITY;
  #sweptAt = Number.NEGATIVE_INFINITY;

  constructor(isDraining: () => boolean) {
    this.#isDraining = isDraining;
  }

  /** Call it for every request. The balancer's checks are requests too, so none of their failures goes unnoticed. */
  hasDrainedSince(time: number): boolean {
    if (this.#isDraining()) {
      this.#drainedAt = performance.now();
      if (this.#drainedAt - this.#sweptAt >= MIN_IDLE_MS) this.#sweep();
    }
    return this.#drainedAt >= time;
  }

  /** Tracks an HTTP/1.1 request, and makes it the connection's last one if necessary. */
  watch(socket: Socket, response: ServerResponse): void {
    const connection = this.#connections.get(socket) ?? this.#add(socket);
    connection.response = response;
    response.once("close", () => {
      if (connection.response !== response) return;
      connection.response = undefined;
      connection.idleSince = performance.now();
    });
    if (this.hasDrainedSince(connection.openedAt)) response.setHeader("connection", "close");
  }

  #add(socket: Socket): Http1Connection {
    const now = performance.now();
    const connection = { openedAt: now, response: undefined, idleSince: now };
    this.#connections.set(socket, connection);
    socket.once("close", () => this.#connections.delete(socket));
    return connection;
  }

  #sweep(): void {
    this.#sweptAt = performance.now();
    for (const [socket, { response, idleSince }] of this.#connections) {
      if (response === undefined && this.#sweptAt - idleSince >= MIN_IDLE_MS) socket.end();
      else if (response?.headersSent === false) response.setHeader("connection", "close");
    }
  }
}
