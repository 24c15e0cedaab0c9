import type { GrpcTransport } from "@mobilecoin-ts/service";

/** It is below the servers' limit of 256 streams, because a canceled stream takes a moment to close. */
const CALLS_PER_CONNECTION = 200;

interface Connection {
  readonly port: number;
  readonly transport: GrpcTransport;
  calls: number;
}

/** The connections for held requests, which would otherwise occupy every stream of the connection that queries use. */
export class HeldConnections {
  readonly #open: (port: number) => GrpcTransport;
  readonly #connections = new Set<Connection>();

  constructor(open: (port: number) => GrpcTransport) {
    this.#open = open;
  }

  /** Runs a call on a connection that has a free stream, and returns its result. A connection closes with its last call. */
  async run<T>(port: number, call: (transport: GrpcTransport) => Promise<T>): Promise<T> {
    const free = [...this.#connections].find((one) => one.port === port && one.calls < CALLS_PER_CONNECTION);
    const connection = free ?? { port, transport: this.#open(port), calls: 0 };
    this.#connections.add(connection);
    connection.calls++;
    try {
      return await call(connection.transport);
    } finally {
      if (--connection.calls === 0) {
        this.#connections.delete(connection);
        connection.transport.close();
      }
    }
  }
}
