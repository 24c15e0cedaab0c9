/** Replaces Expo's module host, and the native halves of its `fetch`, expo-crypto, expo-secure-store and expo-sqlite. */
import type { HttpRequest, HttpResponse, SqlResult, SqlValue } from "../protocol.ts";
import { call, callSync } from "./system.ts";

/** The base of Expo's native classes. The modules below emit no events. */
class EventEmitter {
  addListener() {
    return { remove() {} };
  }
  removeListener() {}
  removeAllListeners() {}
}

const responses = new WeakMap<NativeResponse, HttpResponse>();

class NativeResponse extends EventEmitter {
  get _rawHeaders() {
    return responses.get(this)?.headers;
  }
  get status() {
    return responses.get(this)?.status;
  }
  get url() {
    return responses.get(this)?.url;
  }
  async startStreaming() {
    return responses.get(this)?.body;
  }
  cancelStreaming() {}
  async arrayBuffer() {
    return responses.get(this)?.body.buffer;
  }
  async text() {
    return new TextDecoder().decode(responses.get(this)?.body);
  }
}

class NativeRequest {
  readonly #response: NativeResponse;
  #reject: ((error: Error) => void) | undefined;

  constructor(response: NativeResponse) {
    this.#response = response;
  }
  async start(url: string, { method, headers }: HttpRequest, body: HttpRequest["body"]) {
    const response = await new Promise<HttpResponse>((resolve, reject) => {
      this.#reject = reject;
      call("fetch", { url, method, headers, body }).then(resolve, reject);
    });
    responses.set(this.#response, response);
  }
  cancel() {
    this.#reject?.(new Error("Fetch request has been canceled"));
  }
}

class NativeDatabase {
  connection = 0;
  readonly #path: string;

  constructor(path: string) {
    this.#path = path;
  }
  async initAsync() {
    this.connection = await call("openDatabase", this.#path);
  }
  execAsync(source: string) {
    return call("execute", this.connection, source);
  }
  async prepareAsync(statement: NativeStatement, source: string) {
    statement.source = source;
  }
  closeAsync() {
    return call("closeDatabase", this.connection);
  }
}

type Bindings = Record<string, SqlValue>;

class NativeStatement {
  source = "";
  #result: SqlResult | undefined;

  async runAsync({ connection }: NativeDatabase, values: Bindings, blobs: Bindings, isPositional: boolean) {
    this.#result = await call("query", connection, this.source, { ...values, ...blobs }, isPositional);
    const { changes, lastInsertRowId, rows } = this.#result;
    return { changes, lastInsertRowId, firstRowValues: rows.shift() ?? [] };
  }
  async stepAsync() {
    return this.#result?.rows.shift() ?? null;
  }
  async getAllAsync() {
    return this.#result?.rows.splice(0);
  }
  async getColumnNamesAsync() {
    return this.#result?.columns;
  }
  async resetAsync() {}
  async finalizeAsync() {}
}

export const expo = {
  ...{ EventEmitter, NativeModule: EventEmitter, SharedObject: EventEmitter, SharedRef: EventEmitter },
  modules: {
    ExpoAsset: {},
    ExponentConstants: { executionEnvironment: "bare", manifest: {} },
    ExpoCrypto: {
      getRandomValues({ buffer, byteOffset, byteLength }: ArrayBufferView) {
        new Uint8Array(buffer, byteOffset, byteLength).set(callSync("random", byteLength));
      },
      randomUUID: () =>
        Array.from(callSync("random", 16), (byte) => byte.toString(16).padStart(2, "0"))
          .join("")
          .replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-"),
    },
    ExpoCryptoAES: { EncryptionKey: EventEmitter, SealedData: EventEmitter },
    ExpoFetchModule: { NativeRequest, NativeResponse },
    ExpoSecureStore: {
      getValueWithKeyAsync: (key: string) => call("readSecret", key),
      setValueWithKeyAsync: (value: string, key: string) => call("writeSecret", key, value),
      deleteValueWithKeyAsync: (key: string) => call("writeSecret", key, null),
    },
    ExpoSQLite: {
      ...{ NativeDatabase, NativeStatement, defaultDatabaseDirectory: "/" },
      ensureDatabasePathExistsAsync: async () => {},
    },
  },
};
