import { useState } from "react";

/** Returns the same object for as long as its contents are equal, so that callers need not memoize a hook's options. */
export function useStable<Value>(value: Value): Value {
  const key = JSON.stringify(value, (_, part: unknown) =>
    part instanceof Map ? [...part] : typeof part === "bigint" ? `${part}n` : part,
  );
  const [stable, setStable] = useState({ key, value });
  if (stable.key === key) return stable.value;
  setStable({ key, value });
  return value;
}
