/**
 * The network accepts a nonce only once, so a repeated command mints twice only if it has a new nonce. A mint's nonce is
 * therefore stored from before its submission until its result has been reported, and a command with equal terms finds it.
 * The records are in the home directory, because a retry may run in another directory or use another node.
 */
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, rmSync } from "node:fs";
import { dirname } from "node:path";
import { bytesToHex, equalBytes, hexToBytes } from "@mobilecoin-ts/crypto";
import { UserError, userPath } from "@mobilecoin-ts/operations";
import { writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import type { MintTxPrefix } from "@mobilecoin-ts/transaction";

const DIRECTORY = "~/.mobilecoin-mints";

/** The record of a mint whose result has not been reported. There is at most one for each token, amount and recipient. */
export class UnreportedMint {
  readonly path: string;

  constructor({ tokenId, amount, viewPublicKey, spendPublicKey }: MintTxPrefix) {
    const recipient = createHash("sha256").update(viewPublicKey).update(spendPublicKey).digest("hex");
    this.path = userPath(`${DIRECTORY}/${tokenId}-${amount}-${recipient}`);
  }

  /** Returns the stored nonce, or undefined if there is no record. @throws UserError if the record is unreadable. */
  readNonce(): Uint8Array | undefined {
    let text: string;
    try {
      text = readFileSync(this.path, "utf8").trim();
    } catch (cause) {
      const code = cause instanceof Error && "code" in cause ? cause.code : undefined;
      if (code === "ENOENT" || code === "ENOTDIR") return undefined;
      throw this.#createUnreadableError(cause);
    }
    if (!/^[0-9a-f]{128}$/.test(text)) throw this.#createUnreadableError(undefined);
    return hexToBytes(text);
  }

  /**
   * Stores a nonce durably. Returns false if it was already stored.
   *
   * @throws UserError if the record has another nonce. Throws the system's error if it cannot be written.
   */
  store(nonce: Uint8Array): boolean {
    mkdirSync(dirname(this.path), { recursive: true, mode: 0o700 });
    if (writeFileAtomicallySync(this.path, `${bytesToHex(nonce)}\n`, { exclusive: true })) return true;
    if (this.has(nonce)) return false;
    throw new UserError(
      "an equal mint with another nonce was interrupted or is still running, and may have succeeded",
      {
        advice: `this command sent nothing; submit the earlier transaction again, or check the recipient's balance and then delete ${this.path}`,
      },
    );
  }

  has(nonce: Uint8Array): boolean {
    const stored = this.readNonce();
    return stored !== undefined && equalBytes(stored, nonce);
  }

  /** Deletes the record, unless it belongs to another mint. */
  remove(nonce: Uint8Array): void {
    try {
      if (this.has(nonce)) rmSync(this.path);
    } catch {
      // A failure must not hide the mint's result, and a record that remains can only prevent a repeat.
    }
  }

  #createUnreadableError(cause: unknown): UserError {
    return new UserError(`cannot read ${this.path}, which may record an interrupted mint`, {
      cause,
      advice: "this command sent nothing; check the recipient's balance, and then delete the file",
    });
  }
}
