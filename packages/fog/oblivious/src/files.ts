import { closeSync, ftruncateSync, openSync, readSync, unlinkSync, writeSync } from "node:fs";
import type { OutsideStorage } from "./external-nodes.ts";

/** File-backed storage that is deleted on disposal, because its contents are useless without the map. */
export interface OutsideFile extends OutsideStorage, Disposable {}

/** Creates a file at `path` to store a map's nodes. Throws if the file already exists. */
export function outsideFile(path: string): OutsideFile {
  const file = openSync(path, "wx+", 0o600);
  let buffer = new Uint8Array(0);
  return {
    prepare(places, length) {
      buffer = new Uint8Array(length);
      ftruncateSync(file, places * length);
    },
    read(place) {
      const read = readSync(file, buffer, 0, buffer.length, place * buffer.length);
      return buffer.subarray(0, read);
    },
    write(place, ciphertext) {
      writeSync(file, ciphertext, 0, ciphertext.length, place * buffer.length);
    },
    [Symbol.dispose]() {
      closeSync(file);
      unlinkSync(path);
    },
  };
}
