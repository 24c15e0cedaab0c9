/** The messages between the Hermes process and the Node.js process that plays the phone's operating system. */

export type Platform = "ios" | "android";

/** A native view that a user can operate. */
export interface Control {
  readonly tag: number;
  readonly label: string;
  readonly isDisabled: boolean;
}

/** A mounted `RNCWebView`. */
export interface MountedWebView {
  readonly tag: number;
  readonly html: string;
  readonly baseUrl: string | undefined;
  /** The name under which Android delivers the view's messages. */
  readonly messagingModuleName: string;
}

export interface Screen {
  /** The content of each text view, in order. */
  readonly texts: readonly string[];
  readonly controls: readonly Control[];
  readonly webViews: readonly MountedWebView[];
}

export interface HttpRequest {
  readonly url: string;
  readonly method: string;
  readonly headers: [string, string][];
  readonly body: Uint8Array<ArrayBuffer> | null;
}

export interface HttpResponse {
  readonly url: string;
  readonly status: number;
  readonly headers: [string, string][];
  readonly body: Uint8Array<ArrayBuffer>;
}

export type SqlValue = string | number | null | Uint8Array;

export interface SqlResult {
  readonly columns: string[];
  readonly rows: SqlValue[][];
  readonly changes: number;
  readonly lastInsertRowId: number;
}

/** The operating system services that the native modules use. */
export interface System {
  sleep(ms: number): Promise<void>;
  random(length: number): Uint8Array;
  fetch(request: HttpRequest): Promise<HttpResponse>;
  readSecret(key: string): string | null;
  writeSecret(key: string, value: string | null): void;
  /** Opens a database, and returns the connection's number. */
  openDatabase(name: string): number;
  execute(connection: number, source: string): void;
  query(
    connection: number,
    source: string,
    parameters: Record<string, SqlValue>,
    isPositional: boolean,
  ): SqlResult;
  closeDatabase(connection: number): void;
  commandWebView(tag: number, command: string, argument: unknown): void;
  log(level: number, message: string): void;
}

export type FromApp =
  | { readonly kind: "call"; readonly id: number; readonly name: keyof System; readonly args: unknown[] }
  /** Hermes blocks until it has read the result. */
  | { readonly kind: "callSync"; readonly name: keyof System; readonly args: unknown[] }
  /** A task and its microtasks have finished, and Hermes waits for the next task. */
  | { readonly kind: "idle"; readonly taskMs: number; readonly screen: Screen | undefined };

export type ToApp =
  | { readonly kind: "load"; readonly bytecodeFile: string }
  | { readonly kind: "result"; readonly id: number; readonly value?: unknown; readonly error?: string }
  | { readonly kind: "viewEvent"; readonly tag: number; readonly type: string; readonly payload: object }
  | {
      readonly kind: "moduleCall";
      readonly module: string;
      readonly method: string;
      readonly args: unknown[];
    };

/** Serializes a message as one line of text, because Hermes can only print strings. Byte arrays become base64. */
export function encodeFromApp(message: FromApp): string {
  return stringify(message, (bytes) => ({ base64: toBase64(bytes) }));
}

export function decodeFromApp(text: string): FromApp {
  return JSON.parse(text, (_, value) =>
    typeof value?.base64 === "string" ? fromBase64(value.base64) : value,
  );
}

/**
 * Serializes a message as the length of its JSON, the JSON, and its byte arrays. Real native modules pass bytes without
 * encoding them, and decoding base64 in Hermes would distort the benchmarks.
 */
export function encodeToApp(message: ToApp): Uint8Array[] {
  const arrays: Uint8Array[] = [];
  const text = stringify(message, (bytes) => {
    arrays.push(bytes);
    return { rawBytes: bytes.length };
  });
  const json = new TextEncoder().encode(text);
  return [new Uint8Array(Uint32Array.of(json.length).buffer), json, ...arrays];
}

export function decodeToApp(bytes: Uint8Array): ToApp {
  let offset = 0;
  const take = (length: number) => {
    offset += length;
    return bytes.slice(offset - length, offset);
  };
  const [textLength = 0] = new Uint32Array(take(4).buffer);
  return JSON.parse(new TextDecoder().decode(take(textLength)), (_, value) =>
    typeof value?.rawBytes === "number" ? take(value.rawBytes) : value,
  );
}

function stringify(message: object, replaceBytes: (bytes: Uint8Array) => object): string {
  return JSON.stringify(message, function (this: Record<string, unknown>, key, value: unknown) {
    // `value` is the result of `toJSON` if the array is a Buffer.
    const original = this[key];
    return original instanceof Uint8Array ? replaceBytes(original) : value;
  });
}

export function toBase64(bytes: Uint8Array): string {
  let text = "";
  for (let i = 0; i < bytes.length; i += 4096)
    text += Reflect.apply(String.fromCharCode, undefined, bytes.subarray(i, i + 4096));
  return btoa(text);
}

export function fromBase64(base64: string): Uint8Array<ArrayBuffer> {
  const text = atob(base64);
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
  return bytes;
}
