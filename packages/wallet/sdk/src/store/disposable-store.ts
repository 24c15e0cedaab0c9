import type { Store } from "./store.ts";

/** Lets `await using` close one of the SDK's stores. `Store` does not require this, so a custom store needs only `close`. */
export function makeDisposable(store: Store): Store & AsyncDisposable {
  return Object.assign(store, { [Symbol.asyncDispose]: () => store.close() });
}
