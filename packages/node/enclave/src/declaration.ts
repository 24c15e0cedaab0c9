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
  /**
   * Whether both sides free the encoded input and output as soon as the call ends. If true, the output codec must
   * decode to copies, and the handler must not retain views of its input.
   */
  readonly isTransient?: boolean;
}

/** Declares a call. Both size limits default to 1 MiB. */
export function call<Input, Output>(
  input: Codec<Input>,
  output: Codec<Output>,
  options: Partial<Omit<EnclaveCall<Input, Output>, "input" | "output">> = {},
): EnclaveCall<Input, Output> {
  return {
    input,
    output,
    maxInput: options.maxInput ?? DEFAULT_LIMIT,
    maxOutput: options.maxOutput ?? DEFAULT_LIMIT,
    isTransient: options.isTransient ?? false,
  };
}

// biome-ignore lint/suspicious/noExplicitAny: only `any` can describe a record of calls with arbitrary types.
export type AnyCalls = Readonly<Record<string, EnclaveCall<any, any>>>;

/** The interface of an enclave, shared by the host and the trusted program. */
export interface EnclaveDeclaration<Calls extends AnyCalls = AnyCalls> {
  readonly name: string;
  /** ISVPRODID (05 section 2.8). */
  readonly productId: number;
  /** ISVSVN. Raise it in every release that changes the enclave (packages/node/enclave/README.md#security-versions). */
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
