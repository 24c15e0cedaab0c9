import { spawnSync } from "node:child_process";

interface Account {
  readonly name: string;
  readonly id: number;
}

/** The machine's users and groups. It uses `getent`, which also finds accounts in LDAP, so it finds none on macOS or Windows. */
export class Accounts {
  readonly #cache = new Map<string, Account | undefined>();

  /** Returns the name of a user or a group, or an empty string. */
  findName(database: "passwd" | "group", id: number): string {
    return this.#query(database, `${id}`)?.name ?? "";
  }

  /** Returns the id that a name from another machine has on this one. */
  findId(database: "passwd" | "group", name: string): number | undefined {
    // A number would be looked up as an id.
    return /^[a-z_][\w.@$-]*$/i.test(name) ? this.#query(database, name)?.id : undefined;
  }

  #query(database: string, key: string): Account | undefined {
    const query = `${database} ${key}`;
    if (!this.#cache.has(query)) {
      const { status, stdout } = spawnSync("getent", [database, key], { encoding: "utf8", timeout: 30_000 });
      const [name = "", , id] = status === 0 ? stdout.split(":") : [];
      this.#cache.set(query, id === undefined ? undefined : { name, id: Number(id) });
    }
    return this.#cache.get(query);
  }
}
