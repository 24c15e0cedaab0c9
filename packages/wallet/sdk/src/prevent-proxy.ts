/**
 * Keeps Vue from wrapping an object in a reactive proxy, through which its methods could not reach its private members.
 * Vue leaves an object alone if it has a custom `Symbol.toStringTag`. The tag is not a class member, so that it stays out
 * of the public types, which a worker's copies also have to satisfy.
 */
export function preventProxy(object: object, className: string): void {
  Object.defineProperty(object, Symbol.toStringTag, { value: className, configurable: true });
}
