import type { FileRow } from "./check-file.ts";
import type { VerifiedBlock } from "./verified-block.ts";
import type { Answer, BlockRequest, Request } from "./worker/messages.ts";

/** The subset of the `Worker` interface that the verifier uses. */
export interface WorkerPort {
  /** @param transfer The buffers whose ownership passes to the worker. */
  postMessage(message: Request, transfer: ArrayBuffer[]): void;
  addEventListener(type: "message", listener: (event: { readonly data: Answer }) => void): void;
}

export interface OpenedFile {
  /** The number of blocks that the file claims to contain. */
  readonly blockCount: number;
  /** Returns the full report for a block whose row has already been delivered. */
  block(position: number): Promise<VerifiedBlock>;
  close(): void;
}

type Listener = (answer: Answer) => void;
type Asked = Request extends infer One ? (One extends Request ? Omit<One, "id"> : never) : never;

/** Returns the buffers to transfer instead of copying. Files can be large, and the page no longer needs them. */
function transferred(asked: Asked): ArrayBuffer[] {
  return asked.ask === "file" && asked.bytes.buffer instanceof ArrayBuffer ? [asked.bytes.buffer] : [];
}

/** Verifies blocks in a worker that starts on the first request. */
export class Verifier {
  readonly #start: () => Promise<WorkerPort>;
  readonly #listeners = new Map<number, Listener>();
  #port: Promise<WorkerPort> | undefined;
  #lastId = 0;

  constructor(start: () => Promise<WorkerPort>) {
    this.#start = start;
  }

  block(block: BlockRequest): Promise<VerifiedBlock> {
    return this.#verified({ ask: "block", block });
  }

  /**
   * Opens an archive file and verifies its blocks in order. Takes ownership of `bytes`.
   *
   * @param onRows Receives each batch of results. `isLast` is true for the final batch.
   */
  file(bytes: Uint8Array, onRows: (rows: readonly FileRow[], isLast: boolean) => void): Promise<OpenedFile> {
    return new Promise((resolve, reject) => {
      const file = this.#ask({ ask: "file", bytes }, (answer) => {
        if (answer.kind === "failure") reject(new Error(answer.reason));
        if (answer.kind === "rows") onRows(answer.rows, answer.isLast);
        if (answer.kind === "blockCount") {
          resolve({
            blockCount: answer.blockCount,
            block: (position) => this.#verified({ ask: "fileBlock", file, position }),
            close: () => {
              this.#listeners.delete(file);
              this.#ask({ ask: "close", file }, () => {});
            },
          });
        }
      });
    });
  }

  #verified(asked: Asked): Promise<VerifiedBlock> {
    return new Promise((resolve, reject) => {
      this.#ask(asked, (answer) => {
        if (answer.kind === "verified") resolve(answer.verified);
        if (answer.kind === "failure") reject(new Error(answer.reason));
      });
    });
  }

  #ask(asked: Asked, listener: Listener): number {
    this.#lastId += 1;
    const id = this.#lastId;
    this.#listeners.set(id, listener);
    this.#port ??= this.#connect();
    this.#port.then(
      (port) => port.postMessage({ ...asked, id } as Request, transferred(asked)),
      (reason) => this.#hear({ id, kind: "failure", reason: String(reason) }),
    );
    return id;
  }

  async #connect(): Promise<WorkerPort> {
    const port = await this.#start();
    port.addEventListener("message", ({ data }) => this.#hear(data));
    return port;
  }

  #hear(answer: Answer): void {
    this.#listeners.get(answer.id)?.(answer);
    const isMore = answer.kind === "blockCount" || (answer.kind === "rows" && !answer.isLast);
    if (!isMore) this.#listeners.delete(answer.id);
  }
}
