import { TransactionError } from "../error.ts";

/** Returns the error that `call` throws. For use in tests. */
export function thrown(call: () => unknown): unknown {
  try {
    call();
  } catch (error) {
    return error;
  }
  throw new Error("expected the call to throw");
}

/** Returns `area: code` for the error that `call` throws and for each error in its cause chain. For use in tests. */
export function rejections(call: () => unknown): string[] {
  const list: string[] = [];
  let current = thrown(call);
  while (current instanceof TransactionError) {
    list.push(`${current.area}: ${current.code}`);
    current = current.cause;
  }
  return list;
}
