import type { Vault } from "../../vault/vault.ts";

/** Creates an in-memory user data store for tests and stories. */
export function memoryVault(): Pick<Vault, "read" | "write" | "update" | "watch"> {
  const data = new Map<string, unknown>();
  const write = async (kind: string, value: unknown) => {
    data.set(kind, value);
  };
  return {
    read: async (kind) => data.get(kind),
    write,
    update: async (kind, change) => {
      await write(kind, change(data.get(kind)));
      return data.get(kind);
    },
    watch: () => () => {},
  };
}
