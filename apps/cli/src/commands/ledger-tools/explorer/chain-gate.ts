import type { RequestHandler } from "@mobilecoin-ts/explorer-api";
import { ChainCheck, type ComparedLedger } from "@mobilecoin-ts/ledger";
import { grpcBlockSource } from "@mobilecoin-ts/ledger-sync";
import { UserError } from "@mobilecoin-ts/operations";
import { type Closeable, grpcTransport } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";

/** Keeps the explorer from serving a ledger that its peers contradict. Without a responding peer, it has no effect. */
export class ChainGate implements Closeable {
  readonly #parts = new DisposableStack();
  readonly #chain: ChainCheck;

  constructor(ledger: ComparedLedger, peers: readonly ServiceUri[], options: { readonly chainId?: string }) {
    const nodes = peers
      .filter(({ kind }) => kind === "consensusClient")
      .map((uri) => grpcBlockSource(uri.responderId, this.#parts.use(grpcTransport(uri, options))));
    this.#chain = this.#parts.adopt(new ChainCheck(ledger, nodes), (chain) => chain.close());
  }

  /** Checks the ledger at startup. @throws UserError if it belongs to a different chain. */
  async requireSameChain(): Promise<void> {
    const verdict = await this.#chain.check();
    if (verdict.kind === "mismatch" && !verdict.isAhead) throw new UserError(verdict.reason);
  }

  /** Responds with 503 to every request except `/metrics` while the chains differ. */
  readonly handle: RequestHandler = async (request, response) => {
    // Requests use the last verdict, so that a slow peer does not delay them.
    void this.#chain.check();
    const { verdict } = this.#chain;
    if (verdict.kind !== "mismatch" || request.url === "/metrics") return false;
    response.writeHead(503, { "content-type": "text/plain; charset=utf-8", "cache-control": "no-store" });
    response.end(`LedgerMismatch: ${verdict.reason}\n`);
    return true;
  };

  async close(): Promise<void> {
    this.#parts.dispose();
  }
}
