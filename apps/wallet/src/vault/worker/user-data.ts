import { type Codec, f, message } from "@mobilecoin-ts/wire";
import { mergeUserData } from "../records/merge-user-data.ts";
import { formatData, parseData } from "../user-data-json.ts";
import { tooNew } from "./keyring.ts";
import type { VaultLock } from "./vault-lock.ts";

interface UserDataRecord {
  readonly version: number;
  readonly kind: string;
  readonly json: string;
}

const VERSION = 1;
const KIND = "own data";

const userDataCodec: Codec<UserDataRecord> = message("OwnData", {
  version: f.uint32(1),
  kind: f.string(2),
  json: f.string(3),
});

/** The user's data by kind, stored as the JSON strings that the page provides. */
export class UserData {
  readonly #lock: VaultLock;

  constructor(lock: VaultLock) {
    this.#lock = lock;
  }

  async read(kind: string): Promise<string | undefined> {
    return decode(await this.#lock.records.strict.get(KIND, kind))?.json;
  }

  /** Overwrites the record, even if it is damaged. */
  async write(kind: string, json: string | undefined): Promise<void> {
    await this.#lock.records.lenient.update(KIND, kind, () => encode(kind, json));
  }

  /** Replaces the record if it still equals `seen`. Otherwise, changes nothing and returns false. */
  async replace(kind: string, seen: string | undefined, json: string | undefined): Promise<boolean> {
    let isSeen = false;
    await this.#lock.records.strict.update(KIND, kind, (current) => {
      isSeen = decode(current)?.json === seen;
      return isSeen ? encode(kind, json) : current;
    });
    return isSeen;
  }

  /** Imports the items from another vault that are missing from this one, skipping its damaged records. */
  async addFrom(other: UserData): Promise<void> {
    for (const bytes of await other.#lock.records.lenient.all(KIND)) {
      const record = decode(bytes);
      if (record === undefined) continue;
      const { kind, json } = record;
      await this.#lock.records.strict.update(KIND, kind, (current) =>
        encode(kind, formatData(mergeUserData(kind, parseData(decode(current)?.json), parseData(json)))),
      );
    }
  }
}

function encode(kind: string, json: string | undefined): Uint8Array | undefined {
  return json === undefined ? undefined : userDataCodec.encode({ version: VERSION, kind, json });
}

function decode(bytes: Uint8Array | undefined): UserDataRecord | undefined {
  if (bytes === undefined) return undefined;
  const record = userDataCodec.decode(bytes);
  if (record.version > VERSION) throw tooNew("vault", record.version, VERSION);
  return record;
}
