import type { Codec } from "@mobilecoin-ts/wire";

const MIB = 1024 * 1024;
const DEFAULT_LIMIT = MIB;

/** The definition of an enclave call: its input and output codecs and their size limits. */
export interface EnclaveCall<Input, Output> {
  readonly input: Codec<Input>;
  readonly output: Codec<Output>;
  /** The maximum size of an encoded input, in bytes. */
  readonly maxInput: number;
  /** The maximum size of an encoded output, in bytes. */
  readonly maxOutput: number;
}

/** Declares a call. Both size limits default to 1 MiB. */
export function call<Input, Output>(
  input: Codec<Input>,
  output: Codec<Output>,
  limits: { readonly maxInput?: number; readonly maxOutput?: number } = {},
): EnclaveCall<Input, Output> {
  return {
    input,
    output,
    maxInput: limits.maxInput ?? DEFAULT_LIMIT,
    maxOutput: limits.maxOutput ?? DEFAULT_LIMIT,
  };
}

// biome-ignore lint/suspicious/noExplicitAny: only `any` can describe a record of calls with arbitrary types.
export type AnyCalls = Readonly<Record<string, EnclaveCall<any, any>>>;

/** The interface of an enclave, shared by the host and the trusted program. */
export interface EnclaveDeclaration<Calls extends AnyCalls = AnyCalls> {
  readonly name: string;
  /** ISVPRODID (05 section 2.8). */
  readonly productId: number;
  /** ISVSVN. Raise it in every release that changes the enclave (docs/operators/measurements.md). */
  readonly securityVersion: number;
  readonly calls: Calls;
}

/** Declares an enclave. The host can invoke only the calls listed in the declaration. */
export function defineEnclave<const Calls extends AnyCalls>(
  declaration: EnclaveDeclaration<Calls>,
): EnclaveDeclaration<Calls> {
  return declaration;
}

/** The methods that the host uses to call an enclave. */
export type EnclaveCalls<Declaration> =
  Declaration extends EnclaveDeclaration<infer Calls>
    ? {
        readonly [Name in keyof Calls]: Calls[Name] extends EnclaveCall<infer Input, infer Output>
          ? (input: Input) => Promise<Output>
          : never;
      }
    : never;

/** The handlers that implement an enclave's calls. A handler for a call without output may return nothing. */
export type EnclaveHandlers<Declaration> =
  Declaration extends EnclaveDeclaration<infer Calls>
    ? {
        readonly [Name in keyof Calls]: Calls[Name] extends EnclaveCall<infer Input, infer Output>
          ? (input: Input) => Output | Promise<Output>
          : never;
      }
    : never;
