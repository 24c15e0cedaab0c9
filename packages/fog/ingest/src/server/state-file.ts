import { readFileSync } from "node:fs";
import { create, type MessageInitShape, toBinary } from "@bufbuild/protobuf";
import { concat } from "@mobilecoin-ts/crypto";
import type { SavedIngressKey } from "@mobilecoin-ts/recovery";
import { pathExists, writeFileAtomically } from "@mobilecoin-ts/runtime/files";
import { renameWithRetrySync } from "@mobilecoin-ts/runtime/internal/rename";
import type { Logger } from "@mobilecoin-ts/service";
import { decodeApiMessage, f, message } from "@mobilecoin-ts/wire";
import { type IngestStateFile, IngestStateFileSchema } from "@mobilecoin-ts/wire/gen/ingest_common_pb";

/** The state that the reference implementation does not have. */
interface SavedKeys {
  readonly ingressKeys: readonly SavedIngressKey[];
  /** The id of the origin block of the chain to which the keys belong. It is empty in the files of older releases. */
  readonly originId: Uint8Array;
}

export type SavedState = IngestStateFile &
  Pick<SavedKeys, "ingressKeys"> & { readonly originId: Uint8Array | undefined };

/** The fields that follow the reference's message in the file. Other readers skip them as unknown fields. */
const savedKeysCodec = message<SavedKeys>("SavedKeys", {
  ingressKeys: f.repeated(
    100,
    message<SavedIngressKey>("SavedIngressKey", {
      ingressPublicKey: f.bytes(1),
      startBlock: f.uint64(2),
      publicKeyExpiry: f.uint64(3),
      retired: f.bool(4),
      lost: f.bool(5),
    }),
  ),
  originId: f.bytes(101),
});

/** Returns the state in a state file's contents. Throws if they are unusable. */
export function decodeStateFile(bytes: Uint8Array, name: string): SavedState {
  const state = {
    ...decodeApiMessage(IngestStateFileSchema, bytes),
    ...savedKeysCodec.decode(bytes, { form: "wire" }),
  };
  if (state.summary !== undefined && state.sealedIngressKey.length > 0) {
    return { ...state, originId: state.originId.length > 0 ? state.originId : undefined };
  }
  throw new Error(`${name} is not a valid ingest state file`);
}

/** The file that persists a server's state across restarts (06 section 2.7.8). */
export class StateFile {
  readonly path: string;
  #newest: Uint8Array | undefined;
  /** The contents that were last read or written. */
  #stored: Uint8Array | undefined;
  #written: Promise<void> = Promise.resolve();

  constructor(path: string) {
    this.path = path;
  }

  /**
   * Returns the saved state, or undefined if the file is missing or damaged. A damaged file is renamed to `.bak`,
   * because the server can start without it and fetch its key from a peer.
   *
   * @throws the system's error if the file cannot be read, because its key may be intact
   */
  readOrPutAside(logger: Logger): SavedState | undefined {
    const bytes = this.#readBytes();
    try {
      return bytes && decodeStateFile(bytes, this.path);
    } catch (error) {
      logger.error({ err: error, file: this.path }, "Could not read state file; moving it to .bak");
      this.putAside();
      return undefined;
    }
  }

  /** Returns the saved state, or undefined if the file is missing. Throws if it is unusable. */
  read(): SavedState | undefined {
    const bytes = this.#readBytes();
    return bytes && decodeStateFile(bytes, this.path);
  }

  #readBytes(): Uint8Array | undefined {
    if (!pathExists(this.path)) return undefined;
    this.#stored = new Uint8Array(readFileSync(this.path));
    return this.#stored;
  }

  /** Returns an unused `.bak` path. An earlier backup may hold the only copy of a key, so later ones are numbered. */
  #findBackupPath(): string {
    let backup = `${this.path}.bak`;
    for (let number = 2; pathExists(backup); number++) backup = `${this.path}.bak.${number}`;
    return backup;
  }

  /** Copies the file to `.bak`. The file stays in place, so a crash before the next write loses nothing. */
  async backUp(): Promise<void> {
    await writeFileAtomically(this.#findBackupPath(), readFileSync(this.path), { secret: true });
  }

  /**
   * Renames the file to `.bak`, so that it does not block the next start.
   *
   * @throws the system's error. The server must not start then, because it would overwrite the file.
   */
  putAside(): void {
    this.#stored = undefined;
    renameWithRetrySync(this.path, this.#findBackupPath());
  }

  /** Replaces the file atomically. Resolves when this state or a later one is on disk. */
  write(
    state: MessageInitShape<typeof IngestStateFileSchema>,
    ingressKeys: SavedKeys["ingressKeys"] = [],
    originId: Uint8Array = new Uint8Array(0),
  ): Promise<void> {
    this.#newest = concat(
      toBinary(IngestStateFileSchema, create(IngestStateFileSchema, state)),
      savedKeysCodec.encode({ ingressKeys, originId }, "wire"),
    );
    this.#written = this.#written.then(async () => {
      const bytes = this.#newest;
      this.#newest = undefined;
      if (bytes === undefined) return;
      await writeFileAtomically(this.path, bytes, { secret: true });
      this.#stored = bytes;
    });
    return this.#written;
  }

  /** Writes the file again if it has been deleted, because a crash would then lose the key. @throws the system's error */
  recreateIfMissing(logger: Logger): Promise<void> {
    const recreated = this.#written.then(async () => {
      if (this.#stored === undefined || pathExists(this.path)) return;
      await writeFileAtomically(this.path, this.#stored, { secret: true });
      logger.warn(
        { file: this.path },
        "recreated the state file, which had been deleted; find out what deleted it, because a stopped server cannot recreate it",
      );
    });
    // The caller receives the error, which must not fail later writes.
    this.#written = recreated.catch(() => {});
    return recreated;
  }
}
