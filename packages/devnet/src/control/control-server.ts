import { bytesToHex } from "@mobilecoin-ts/crypto";
import { systemRandom } from "@mobilecoin-ts/curve";
import type { HttpServer } from "@mobilecoin-ts/service/http";
import type { Controlled } from "./control-app.ts";

/**
 * A server through which other local processes can inspect a running network and inject faults. Callers must present
 * its token.
 */
export class ControlServer {
  readonly #server: HttpServer;
  /** The bearer token that every caller must send, as 64 hex digits. */
  readonly token: string;

  private constructor(server: HttpServer, token: string) {
    this.#server = server;
    this.token = token;
  }

  /** Listens on a free port of the loopback interface. */
  static async listen(controlled: Controlled): Promise<ControlServer> {
    // Import lazily, so that nodes and commands that only use a network do not have to load Hono and zod.
    const { startHttpServer } = await import("@mobilecoin-ts/service/http");
    const { controlApp } = await import("./control-app.ts");
    const token = bytesToHex(systemRandom(32));
    const app = controlApp(controlled, token);
    return new ControlServer(await startHttpServer({ host: "127.0.0.1", port: 0, app }), token);
  }

  get port(): number {
    return this.#server.port;
  }

  close(): Promise<void> {
    return this.#server.close({ graceMs: 0 });
  }
}
