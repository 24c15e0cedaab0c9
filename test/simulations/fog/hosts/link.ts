import { type Relay, startRelay } from "../../../testkit/network/relay.ts";

/** One host's path to a server. A cut drops its traffic without closing connections. */
export class Link implements AsyncDisposable {
  readonly #target: number | string;
  #relay: Relay;

  private constructor(target: number | string, relay: Relay) {
    this.#target = target;
    this.#relay = relay;
  }

  static async open(target: number | string): Promise<Link> {
    return new Link(target, await startRelay(target));
  }

  get port(): number {
    return this.#relay.port;
  }

  cut(): void {
    this.#relay.silenceAll();
  }

  async repair(): Promise<void> {
    this.#relay[Symbol.dispose]();
    this.#relay = await startRelay(this.#target, { port: this.port });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#relay[Symbol.dispose]();
  }
}
