/** The client of backend.mjs, which stands in for a messenger's own authenticated channel and validates every message. */
import { BACKEND_URL } from "../config";

const TIMEOUT_MS = 10_000;

export interface Contact {
  name: string;
  /** The address messages that the user has published, oldest first. */
  profile: string[];
}

export interface Message {
  id: string;
  from: string;
  to: string;
  time: number;
  kind: "text" | "mobilecoin";
  /** The text, or a string from the payment kit, which the messenger does not read. */
  content: string;
}

export interface Inbox {
  version?: string;
  me: Contact;
  contacts: Contact[];
  messages: Message[];
}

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
      throw new Error(result);
    } finally {
      clearTimeout(timer);
    }
  }
  return {
    user,
    fetchNetwork: () => call<string>("/network"),
    fetchFogCredentials: () => call<{ username: string; password: string }>("/fog-credentials"),
    /** Returns null if the inbox still has this version. */
    fetchInbox: (version = "") => call<Inbox | null>(`/inbox?version=${version}`),
    publishProfile: (text: string) => call("/profile", { text }),
    post: ({ id, to, kind, content }: Message) =>
      call("/messages", { nonce: id.split("/")[1], to, kind, content }),
  };
}
