/** Hash-based routing, which works on any static host. */
import { batch, type ReadonlySignal, signal } from "@preact/signals";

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
  if (queued !== undefined) queued.push(() => go(path, { replace }));
  else if (!replace) location.hash = path;
  else if (location.hash === addressOf(path)) return;
  else if (entry.depth > 0 && isSettled()) {
    // Return to the page's own entry first, so that it is the one that gets replaced.
    const leaving = visit;
    queued = [
      () => {
        // If another navigation has overtaken the traversal, the traversal will still arrive at this page.
        if (!isSettled()) leaving.replacement = path;
        go(path, { replace });
      },
    ];
    history.go(-entry.depth);
  } else {
    isReplacing = true;
    location.replace(addressOf(path));
  }
}

/** Replaces a page that has nothing to show, unless the user is already leaving it: the new page would be replaced instead. */
export function redirect(path: string): void {
  if (isSettled()) go(path, { replace: true });
}

/**
 * Replaces the current route with `path`, and drops the history entries after it. Resolves once neither Back, Forward
 * nor a reload can return to the current visit.
 */
export async function eraseRoute(path: string): Promise<void> {
  if (location.hash === addressOf(path)) return;
  await new Promise((resolve) => {
    addEventListener("hashchange", resolve, { once: true });
    go(path, { replace: true });
  });
  // Overlay entries keep the old URL, and only a new entry drops them. Back skips it like that of a closed overlay.
  pushEntry();
}

/** One visit to a page. */
interface Visit {
  /** The scroll position when the user left the page, in pixels. */
  scrolled: number;
  /** The previous page's path, if it belongs to this app. */
  readonly before: string | undefined;
  /** The route that should have replaced this page, if its history entries remain. */
  replacement?: string;
}

/** The state of a browser history entry. A visit has its own entry, followed by one for each open overlay. */
interface Entry {
  readonly visitId: string;
  /** The number of overlays, which is 0 for the visit's own entry. */
  readonly depth: number;
}

const visits = new Map<string, Visit>();
let visit: Visit = { scrolled: 0, before: undefined };
let entry: Entry = { visitId: "", depth: 0 };
/** The hash that `route` and `entry` reflect. It lags behind the URL until `hashchange` fires. */
let handledHash = globalThis.location?.hash;
let isReplacing = false;
let arrival: Visit | undefined;
/** The open overlays, innermost last. */
const overlays: { readonly close: () => void }[] = [];
/** The navigations that are waiting for `go` to leave the overlay entries. */
let queued: (() => void)[] | undefined;

const shownVisit = signal({ id: "", isReturn: false });

/** Identifies the visit to the current page. `isReturn` is true if the user came back to it with Back or Forward. */
export const currentVisit: ReadonlySignal<{ readonly id: string; readonly isReturn: boolean }> = shownVisit;

/**
 * Returns the latest navigation and clears it. The new page uses the result to focus its heading and restore its scroll
 * position.
 */
export function takeArrival(): { readonly scrolled: number } | undefined {
  const latest = arrival;
  arrival = undefined;
  return latest;
}

/**
 * Navigates back if the previous page is `path`, which restores that page's state. Returns whether it navigated.
 */
export function wentBackTo(path: string): boolean {
  if (visit.before !== path) return false;
  history.go(-1 - entry.depth);
  return true;
}

/**
 * Makes the browser's Back button call `close` instead of leaving the page. Returns a function to call once the overlay
 * has closed.
 *
 * An overlay that closes by other means leaves its history entry behind, to be reused or skipped later. Removing it
 * would take an asynchronous `history.back()`, which would race with any navigation that follows.
 */
export function closeOnBack(close: () => void): () => void {
  const overlay = { close };
  overlays.push(overlay);
  pushOverlayEntries();
  return () => void overlays.splice(overlays.indexOf(overlay), 1);
}

function isSettled(): boolean {
  return location.hash === handledHash;
}

function pushOverlayEntries(): void {
  if (queued !== undefined || !isSettled()) return;
  while (entry.depth < overlays.length) pushEntry();
}

/** Leaves a page that has been replaced, or restores the entries of overlays that stayed open, such as busy ones. */
function repairHistory(): void {
  if (visit.replacement === undefined) pushOverlayEntries();
  else if (queued === undefined && isSettled()) go(visit.replacement, { replace: true });
}

function pushEntry(): void {
  entry = { ...entry, depth: entry.depth + 1 };
  history.pushState(entry, "");
}

/** Returns the state of the current history entry. Assigns `fallback`, or a new visit, if it has none. */
function readEntry(fallback?: Entry): Entry {
  const { visitId, depth }: Partial<Record<keyof Entry, unknown>> = history.state ?? {};
  if (typeof visitId === "string" && typeof depth === "number") return { visitId, depth };
  const assigned = fallback ?? createEntry();
  history.replaceState(assigned, "");
  return assigned;
}

/** Returns the entry of a new visit. Its id is random, because browsers round their clocks to a millisecond or more. */
function createEntry(): Entry {
  return { visitId: crypto.getRandomValues(new Uint32Array(2)).join("-"), depth: 0 };
}

function onHashChange(): void {
  visit.scrolled = scrollY;
  const before = isReplacing ? visit.before : current.peek().path;
  isReplacing = false;
  // A visit has one URL. WebKit keeps an entry's state when `location.replace` gives it another.
  if (!isSettled() && readEntry().visitId === entry.visitId) history.replaceState(null, "");
  entry = readEntry();
  handledHash = location.hash;
  const isReturn = visits.has(entry.visitId);
  visit = visits.get(entry.visitId) ?? { scrolled: 0, before };
  visits.set(entry.visitId, visit);
  arrival = visit;
  batch(() => {
    shownVisit.value = { id: entry.visitId, isReturn };
    current.value = readRoute(location.hash);
  });
}

/** Handles a move between history entries that have the same URL. */
function onSamePageTraversal(): void {
  const previous = entry;
  entry = readEntry(previous);
  visit = visits.get(entry.visitId) ?? visit;
  if (queued !== undefined || entry.visitId !== previous.visitId) return;
  if (entry.depth < previous.depth) {
    const closing = overlays.slice(entry.depth).reverse();
    for (const { close } of closing) close();
    if (closing.length === 0) history.back();
  } else if (entry.depth > Math.max(previous.depth, overlays.length)) history.forward();
}

if (globalThis.document !== undefined) {
  // Pages render too late for the browser's own scroll restoration.
  history.scrollRestoration = "manual";
  entry = readEntry();
  visits.set(entry.visitId, visit);
  shownVisit.value = { id: entry.visitId, isReturn: false };
  addEventListener("hashchange", onHashChange);
  addEventListener("popstate", () => {
    if (isSettled()) onSamePageTraversal();
    const navigations = queued ?? [];
    queued = undefined;
    for (const navigate of navigations) navigate();
  });
  // The timer lets the page render first.
  for (const type of ["hashchange", "popstate"]) addEventListener(type, () => setTimeout(repairHistory));
}
