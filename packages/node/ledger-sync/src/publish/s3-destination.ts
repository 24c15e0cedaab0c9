import type { CompletedPart, ObjectCannedACL } from "@aws-sdk/client-s3";
import { archiveBlockPath, inOnePart, shownAddress } from "@mobilecoin-ts/ledger";
import { LedgerSyncError } from "../error.ts";
import { RetryingStore, type RetryingStoreOptions } from "../s3/retrying-store.ts";
import { isDenial } from "../s3/s3-fault.ts";
import { abortOptions, s3LocationOf } from "../s3/s3-store.ts";
import type { ArchiveDestination } from "./archive-destination.ts";

export interface S3DestinationOptions extends RetryingStoreOptions {
  /** The ACL for uploaded files. None is set by default, because new buckets do not accept ACLs. */
  readonly accessList?: ObjectCannedACL | undefined;
}

/**
 * The part size for multipart uploads, in bytes. If the connection drops, only one part has to be uploaded again. S3
 * allows 10,000 parts, so a file can have 80 GB.
 */
const PART_BYTES = 8 * 1024 * 1024;
/** The timeout for deleting the parts of an aborted upload. */
const ABORT_TIMEOUT_MS = 5_000;

/** A destination under a prefix in an S3-compatible store, using path-style addressing (03 section 2.8.2). */
export class S3Destination implements ArchiveDestination {
  readonly name: string;
  readonly #bucket: string;
  readonly #prefix: string;
  readonly #accessList: ObjectCannedACL | undefined;
  readonly #store: RetryingStore;
  /** Whether the access key has successfully read a file here. */
  #mayRead = false;
  /**
   * Whether a file was treated as missing after access was denied, although the access key may simply lack permission
   * to read it.
   */
  #hasAmbiguousDenial = false;

  /** @param url a URL returned by `archiveAddress`. */
  constructor(url: URL, { accessList, ...options }: S3DestinationOptions) {
    const location = s3LocationOf(url);
    this.name = shownAddress(url);
    this.#bucket = location.bucket;
    this.#prefix = location.key;
    this.#accessList = accessList;
    this.#store = new RetryingStore(location, options);
  }

  async exists(path: string, signal?: AbortSignal): Promise<boolean> {
    // Use GET, because a HEAD response has no error code to distinguish a missing file from a missing bucket.
    const found = await this.#get(path, "bytes=0-0", signal);
    if (found !== "denied") return found !== undefined;
    // If the key may not list the bucket, S3's GetObject reports a missing file as access denied.
    if (!this.#mayRead && (await this.#get(archiveBlockPath(0n), "bytes=0-0", signal)) === "denied") {
      this.#hasAmbiguousDenial = true;
    }
    return false;
  }

  async read(path: string, signal?: AbortSignal): Promise<Uint8Array | undefined> {
    const found = await this.#get(path, undefined, signal);
    if (found !== "denied") return found;
    if (this.#mayRead) return undefined;
    throw this.#notReadable(path);
  }

  write(path: string, bytes: Uint8Array, signal?: AbortSignal): Promise<void> {
    return this.writeParts(path, inOnePart(bytes), signal);
  }

  async writeParts(path: string, parts: AsyncIterable<Uint8Array>, signal?: AbortSignal): Promise<void> {
    const rest = uploadPartsOf(parts);
    // Read ahead, because a file of up to two parts is uploaded with a single request.
    const head: Uint8Array[] = [];
    while (head.length <= 2) {
      const next = await rest.next();
      if (next.done) break;
      head.push(next.value);
    }
    if (head.length > 2) await this.#writeInParts(path, joined(head, rest), signal);
    else await this.#putObject(path, Buffer.concat(head), signal);
    // The key can write to this destination, so the files for which access was denied earlier really are missing.
    this.#hasAmbiguousDenial = false;
  }

  async #get(
    path: string,
    range: string | undefined,
    signal: AbortSignal | undefined,
  ): Promise<Uint8Array | "denied" | undefined> {
    const { GetObjectCommand } = await import("@aws-sdk/client-s3");
    const command = new GetObjectCommand({ ...this.#file(path), Range: range });
    const { found } = await this.#store.request<{ readonly found: Uint8Array | "denied" | undefined }>(
      async (client) => {
        const { Body } = await client.send(command, abortOptions(signal));
        return { found: (await Body?.transformToByteArray()) ?? new Uint8Array(0) };
      },
      signal,
      (fault) => {
        if (isDenial(fault)) return { found: "denied" };
        // An empty file has no first byte.
        if (fault.status === 416) return { found: new Uint8Array(0) };
        return fault.status === 404 && fault.code !== "NoSuchBucket" ? { found: undefined } : undefined;
      },
    );
    if (found !== "denied") this.#mayRead ||= found !== undefined;
    return found;
  }

  async #putObject(path: string, bytes: Uint8Array, signal: AbortSignal | undefined): Promise<void> {
    const { PutObjectCommand } = await import("@aws-sdk/client-s3");
    const put = (condition: string | undefined) =>
      this.#store.request<"done" | "exists" | "unconditional">(
        async (client) => {
          const file = { ...this.#newFile(path), Body: bytes, IfNoneMatch: condition };
          await client.send(new PutObjectCommand(file), abortOptions(signal));
          return "done" as const;
        },
        signal,
        ({ status }) => {
          if (condition === undefined) return undefined;
          if (status === 412) return "exists";
          return status === 501 ? "unconditional" : undefined;
        },
      );
    let result = await put(this.#hasAmbiguousDenial ? "*" : undefined);
    if (result === "unconditional") result = await put(undefined);
    if (result === "exists") throw this.#notReadable(path);
  }

  async #writeInParts(
    path: string,
    bodies: AsyncIterable<Uint8Array>,
    signal: AbortSignal | undefined,
  ): Promise<void> {
    const s3 = await import("@aws-sdk/client-s3");
    const until = abortOptions(signal);
    const started = await this.#store.request(
      (client) => client.send(new s3.CreateMultipartUploadCommand(this.#newFile(path)), until),
      signal,
    );
    const upload = { ...this.#file(path), UploadId: started.UploadId };
    try {
      const parts: CompletedPart[] = [];
      for await (const Body of bodies) {
        const PartNumber = parts.length + 1;
        const part = { ...upload, PartNumber, Body };
        const { ETag } = await this.#store.request(
          (client) => client.send(new s3.UploadPartCommand(part), until),
          signal,
        );
        parts.push({ PartNumber, ETag });
      }
      const whole = new s3.CompleteMultipartUploadCommand({ ...upload, MultipartUpload: { Parts: parts } });
      await this.#store.request((client) => client.send(whole, until), signal);
    } catch (error) {
      // Orphaned parts are billed until they are deleted.
      const remove = new s3.AbortMultipartUploadCommand(upload);
      const limit = AbortSignal.timeout(ABORT_TIMEOUT_MS);
      await this.#store.once((client) => client.send(remove, abortOptions(limit))).catch(() => {});
      throw error;
    }
  }

  #file(path: string): { readonly Bucket: string; readonly Key: string } {
    return { Bucket: this.#bucket, Key: this.#prefix + path };
  }

  #newFile(path: string) {
    return { ...this.#file(path), ContentType: "application/octet-stream", ACL: this.#accessList };
  }

  #notReadable(path: string): LedgerSyncError<"distribution"> {
    const text = `${this.name}${path} may already exist, but the access key cannot read it; grant s3:GetObject, or set the starting point with --start-from zero`;
    return new LedgerSyncError("distribution", "DestinationRefused", text);
  }
}

/** Regroups bytes into parts of exactly `PART_BYTES`, except for the last one. Some stores reject uneven parts. */
async function* uploadPartsOf(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let pending: Uint8Array[] = [];
  let missing = PART_BYTES;
  for await (let chunk of chunks) {
    while (chunk.length >= missing) {
      yield Buffer.concat([...pending, chunk.subarray(0, missing)]);
      chunk = chunk.subarray(missing);
      [pending, missing] = [[], PART_BYTES];
    }
    pending.push(chunk);
    missing -= chunk.length;
  }
  if (missing < PART_BYTES) yield Buffer.concat(pending);
}

async function* joined<T>(head: readonly T[], rest: AsyncIterable<T>): AsyncGenerator<T> {
  yield* head;
  yield* rest;
}
