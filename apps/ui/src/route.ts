/** Hash-based routing, which works on any static host. */
import { type ReadonlySignal, signal } from "@preact/signals";

/** A parsed route. */
export interface Route {
  /** The path with a leading slash, as accepted by `go`, such as `/people/7`. */
  readonly path: string;
  /** The decoded, non-empty path segments, such as `["people", "7"]`. Empty on the home page. */
  readonly parts: readonly string[];
  readonly query: ReadonlyMap<string, string>;
}

/** Parses a URL hash, with or without its `#`. Segments that cannot be decoded are left unchanged. */
export function readRoute(hash: string): Route {
  const [path = "", query = ""] = hash.replace(/^#?\/?/, "").split(/\?(.*)/s);
  const parts = path.split("/").filter((part) => part !== "");
  return {
    path: `/${parts.join("/")}`,
    parts: parts.map(decoded),
    query: new Map(new URLSearchParams(query)),
  };
}

function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

const current = signal(readRoute(globalThis.location?.hash ?? ""));

/** The current route. */
export const route: ReadonlySignal<Route> = current;

/** Returns the link URL for an app route. Other URLs are returned unchanged. */
export function addressOf(to: string): string {
  return to.startsWith("/") ? `#${to}` : to;
}

/**
 * Navigates to an app route.
 *
 * @param path A route such as `/pay?to=…`. Encode arbitrary text with `encodeURIComponent`.
 * @param options Set `replace` to replace the current history entry.
 */
export function go(path: string, { replace = false }: { readonly replace?: boolean } = {}): void {
  if (!replace) location.hash = path;
  else {
    isReplacing = location.hash !== addressOf(path);
    location.replace(addressOf(path));
  }
}

/** A browser history entry. */
interface Visit {
  /** The scroll position when the user left the page, in pixels. */
  scrolled: number;
  /** The previous page's path, if it belongs to this app. */
  readonly before: string | undefined;
}

const visits = new Map<string, Visit>();
let here: Visit = { scrolled: 0, before: undefined };
let isReplacing = false;
let arrival: Visit | undefined;

/**
 * Returns the latest navigation and clears it. The new page uses the result to focus its heading and restore its scroll
 * position.
 */
export function takeArrival(): { readonly scrolled: number } | undefined {
  const was = arrival;
  arrival = undefined;
  return was;
}

/**
 * Navigates back if the previous history entry is `path`, which restores that page's state. Returns whether it
 * navigated.
 */
export function wentBackTo(path: string): boolean {
  if (here.before !== path) return false;
  history.back();
  return true;
}

/** Returns the ID of the current history entry, assigning one if needed. */
function currentVisitId(): string {
  const kept: unknown = history.state;
  if (typeof kept === "string") return kept;
  const name = `${performance.timeOrigin + performance.now()}`;
  history.replaceState(name, "");
  return name;
}

if (globalThis.document !== undefined) {
  // Pages render too late for the browser's own scroll restoration.
  history.scrollRestoration = "manual";
  visits.set(currentVisitId(), here);
  addEventListener("hashchange", () => {
    here.scrolled = scrollY;
    const before = isReplacing ? here.before : current.peek().path;
    isReplacing = false;
    const name = currentVisitId();
    here = visits.get(name) ?? { scrolled: 0, before };
    visits.set(name, here);
    arrival = here;
    current.value = readRoute(location.hash);
  });
}
