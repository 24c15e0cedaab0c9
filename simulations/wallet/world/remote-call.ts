/**
 * Performs a simulated network request. The request takes time and can fail, and the caller can crash before or after
 * it.
 */
export type RemoteCall = <T>(request: () => T | Promise<T>) => Promise<T>;
