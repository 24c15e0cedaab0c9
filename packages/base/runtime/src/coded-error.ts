/** Counts, indices and names that describe a failure. They must never include secrets. */
export type ErrorData = Readonly<Record<string, string | number | bigint>>;

export interface CodedErrorOptions {
  readonly cause?: unknown;
  readonly data?: ErrorData;
  /** Whether the operation may succeed if it is retried. */
  readonly retryable?: boolean;
}

/**
 * The base class for the project's errors. Packages define their own subclasses, and `code` identifies the specific
 * failure.
 *
 * @typeParam Code The union of all error codes, as string literals.
 * @typeParam DataOf The type of `data` for each code whose data callers read.
 */
export abstract class CodedError<
  Code extends string,
  DataOf extends { readonly [Known in Code]?: ErrorData } = Readonly<Record<never, never>>,
> extends Error {
  /** The kind of failure. It is stable across releases, so branch on it instead of on `message`. */
  readonly code: Code;
  /** The details of the failure, whose fields depend on `code`. */
  readonly data: ErrorData;
  /** Whether repeating the same call may succeed. */
  readonly retryable: boolean;

  constructor(name: string, code: Code, message: string, options: CodedErrorOptions = {}) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause });
    this.name = name;
    this.code = code;
    this.data = options.data ?? {};
    this.retryable = options.retryable ?? false;
    // biome-ignore lint/suspicious/noConfusingLabels: enclave bundles omit statements with this label
    outsideEnclaves: Object.defineProperty(this, "toJSON", {
      value: toJson,
      writable: true,
      configurable: true,
    });
  }

  /** Returns whether the error has the given code, and narrows the type of `data` accordingly. */
  is<const Known extends Code>(
    code: Known,
  ): this is CodedError<Known> & { readonly data: DataFor<Known, DataOf> } {
    return this.code === code;
  }
}

type DataFor<Code extends string, DataOf> = Code extends keyof DataOf ? NonNullable<DataOf[Code]> : ErrorData;

/** Returns an error's message and fields for `JSON.stringify`, which rejects bigints. They become decimal strings. */
function toJson(this: Error): unknown {
  const writeBigint = (_: string, value: unknown) => (typeof value === "bigint" ? value.toString() : value);
  return JSON.parse(JSON.stringify({ ...this, message: this.message }, writeBigint));
}
