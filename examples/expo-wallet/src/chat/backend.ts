/** The client of backend.mjs, which stands in for a messenger's own authenticated channel and validates every message. */
import { BACKEND_URL } from "../config";

const TIMEOUT_MS = 10_000;

export interface Contact {
  name: string;
  /** The payment address in the contact's profile, once they have a wallet. */
  address?: string;
}

export interface Message {
  id: string;
  from: string;
  to: string;
  time: number;
  kind: "text" | "payment" | "request";
  /** The text, the receipt or the request's code. A draft has an empty string. */
  content: string;
  /** The key of a payment that this device made. It is never sent. */
  idempotencyKey?: string;
}

export interface Inbox {
  contacts: Contact[];
  messages: Message[];
}

/** Reports that the name and the wallet do not belong together. */
export class ConflictError extends Error {}

export type Backend = ReturnType<typeof connectBackend>;

export function connectBackend(user: string) {
  async function call<Result>(path: string, body?: unknown): Promise<Result> {
    const timeout = new AbortController();
    const timer = setTimeout(() => timeout.abort(), TIMEOUT_MS);
    try {
      const response = await fetch(BACKEND_URL + path, {
        method: body === undefined ? "GET" : "POST",
        headers: { "x-user": encodeURIComponent(user) },
        body: JSON.stringify(body),
        signal: timeout.signal,
      });
      const result = await response.json();
      if (response.ok) return result;
      throw response.status === 409 ? new ConflictError(result) : new Error(result);
    } finally {
      clearTimeout(timer);
    }
  }
  return {
    user,
    fetchNetwork: () => call<string>("/network"),
    fetchFogCredentials: () => call<{ username: string; password: string }>("/fog-credentials"),
    fetchInbox: () => call<Inbox>("/inbox"),
    publishAddress: (address: string) => call("/address", address),
    post: ({ id, to, kind, content }: Message) =>
      call("/messages", { nonce: id.split("/")[1], to, kind, content }),
  };
}
