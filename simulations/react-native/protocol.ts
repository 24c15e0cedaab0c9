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

/** Serializes a message. Byte arrays become base64. */
export function encode(message: FromApp | ToApp): string {
  return JSON.stringify(message, function (this: Record<string, unknown>, key, value: unknown) {
    // `value` is the result of `toJSON` if the array is a Buffer.
    const original = this[key];
    return original instanceof Uint8Array ? { base64: toBase64(original) } : value;
  });
}

export function decode<Message extends FromApp | ToApp>(text: string): Message {
  return JSON.parse(text, (_, value) =>
    typeof value?.base64 === "string" ? fromBase64(value.base64) : value,
  );
}

export function toBase64(bytes: Uint8Array): string {
  let text = "";
  for (let i = 0; i < bytes.length; i += 4096) text += String.fromCharCode(...bytes.subarray(i, i + 4096));
  return btoa(text);
}

export function fromBase64(base64: string): Uint8Array<ArrayBuffer> {
  const text = atob(base64);
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
  return bytes;
}
