import { CodedError, type ErrorData } from "@mobilecoin-ts/runtime";
import type { Rate, RateSource } from "./rate.ts";
import { isPreset, PRESET_UPDATED_PATH } from "./rate-preset.ts";

export interface RateErrorData {
  /** There was no response: the device is offline, the server does not exist, or it blocks cross-origin requests. */
  readonly Unreachable: ErrorData;
  /** The source returned an error. `status` is the HTTP status code. */
  readonly HttpError: { readonly status: number };
  readonly TooLong: ErrorData;
  readonly NoJson: ErrorData;
  /** The value at the configured path is missing or is not a price. */
  readonly NoNumber: ErrorData;
}

export type RateErrorCode = keyof RateErrorData;

/** A failure to fetch an exchange rate. */
export class RateError extends CodedError<RateErrorCode, RateErrorData> {
  constructor(code: RateErrorCode, message: string, data: ErrorData = {}) {
    super("RateError", code, message, { data });
  }
}

/** The maximum response length, in characters. */
const MAX_LENGTH = 200_000;
const TIMEOUT_MS = 10_000;
/** The maximum number of values from a response offered to the user. */
const MAX_NUMBERS = 100;
const MAX_DEPTH = 8;

/** Fetches and parses a source's JSON without sending cookies or a referrer. @throws RateError */
export async function fetchPrices(url: string, load: typeof fetch = fetch): Promise<unknown> {
  let response: Response;
  let text: string;
  try {
    response = await load(url, {
      credentials: "omit",
      referrerPolicy: "no-referrer",
      cache: "no-store",
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    text = await response.text();
  } catch {
    throw new RateError("Unreachable", "the exchange rate source is unreachable from this page");
  }
  const { status } = response;
  if (!response.ok)
    throw new RateError("HttpError", `the exchange rate source returned HTTP ${status}`, { status });
  if (text.length > MAX_LENGTH) throw new RateError("TooLong", "the exchange rate response is too long");
  try {
    return JSON.parse(text);
  } catch {
    throw new RateError("NoJson", "the exchange rate response is not valid JSON");
  }
}

/** Returns the rate in a source's response. @throws RateError `NoNumber` */
export function rateFrom(response: unknown, source: RateSource): Rate {
  // The preset keeps returning the last known price of a coin that is no longer traded.
  const updatedAt = isPreset(source) ? rateAt(response, PRESET_UPDATED_PATH) * 1000 : Date.now();
  const at = new Date(Math.min(updatedAt, Date.now()));
  return { value: rateAt(response, source.path), currency: source.currency, at };
}

/** Returns the price at `path` in a response. @throws RateError `NoNumber` */
export function rateAt(response: unknown, path: RateSource["path"]): number {
  let value = response;
  for (const name of path) {
    value = isRecord(value) && Object.hasOwn(value, name) ? value[name] : undefined;
  }
  const number = numberOf(value);
  if (number === undefined)
    throw new RateError("NoNumber", "the response has no price at the configured path");
  return number;
}

export interface FoundNumber {
  readonly path: readonly string[];
  readonly value: number;
}

/** Returns the values in a response that could be prices, with their paths. */
export function numbersIn(response: unknown): readonly FoundNumber[] {
  const found: FoundNumber[] = [];
  const visit = (value: unknown, path: readonly string[]): void => {
    if (found.length === MAX_NUMBERS) return;
    const number = numberOf(value);
    if (number !== undefined) found.push({ path, value: number });
    else if (isRecord(value) && path.length < MAX_DEPTH) {
      for (const [name, part] of Object.entries(value)) visit(part, [...path, name]);
    }
  };
  visit(response, []);
  return found;
}

/** Parses a positive price from a number or a decimal string. Returns undefined for anything else. */
function numberOf(value: unknown): number | undefined {
  const isNumber = typeof value === "number" || (typeof value === "string" && /^\d+(?:\.\d+)?$/.test(value));
  const number = isNumber ? Number(value) : Number.NaN;
  return Number.isFinite(number) && number > 0 ? number : undefined;
}

/** Returns whether a value is an object. Arrays count too, with their indexes as keys. */
function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null;
}
