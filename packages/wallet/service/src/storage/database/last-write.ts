/**
 * Detects lost writes. The table `wallet_service_terms` records the last write of every lease holder, and each machine
 * remembers the latest entry that it has seen. A database that lacks that entry has been rolled back or has diverged,
 * whatever has been written to it since.
 */

import { join } from "node:path";
import { utf8 } from "@mobilecoin-ts/crypto";
import { formatJson, readJson, struct, text, u64 } from "@mobilecoin-ts/documents";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import { pathExists, writeFileAtomically } from "@mobilecoin-ts/runtime/files";
import { z } from "zod";
import type { WalletDatabase } from "./wallet-database.ts";

/** A lease holder, and the lease version at which it wrote a record. */
export interface WritePosition {
  readonly holder: string;
  readonly version: bigint;
}

const POSITION = struct<WritePosition>({ holder: ["holder", text], version: ["version", u64] });

const Term = z.object({ holder: z.string(), version: z.coerce.bigint(), state: z.string() });

const KNOWN_AND_LATEST_TERMS = `SELECT holder, last_write AS version, state FROM wallet_service_terms
  WHERE holder::text = $1 OR last_write = (SELECT max(last_write) FROM wallet_service_terms) ORDER BY last_write`;

const REPORT_LOSS = `WITH lost AS (
    INSERT INTO wallet_service_terms VALUES ($1, 0, 'lost') ON CONFLICT (holder) DO UPDATE SET state = 'lost'
  ) UPDATE wallet_service_lease SET holder = NULL, has_lost_writes = true`;

/** The latest write that this machine has seen. It is stored in the service's directory, so that it survives a restart. */
export class LastWrite {
  position: WritePosition | undefined;
  readonly #file: string;
  readonly #saves = new TaskQueue();

  /** @throws DocumentError if the stored file is damaged. */
  constructor(directory: string) {
    this.#file = join(directory, "last-database-write.json");
    if (pathExists(this.#file)) this.position = readJson(readTextFile(this.#file), POSITION);
  }

  /**
   * Advances to the database's latest write. If the database lacks this machine's last write, this blocks the lease
   * instead, unless an operator has accepted that loss.
   *
   * @throws PostgresError
   */
  async compareWith(database: WalletDatabase): Promise<void> {
    const known = this.position;
    const terms = z.array(Term).parse(await database.read(KNOWN_AND_LATEST_TERMS, [known?.holder ?? ""]));
    const term = terms.find(({ holder }) => holder === known?.holder);
    if (term?.state === "lost") return;
    if (known === undefined || term?.state === "accepted" || (term?.version ?? 0n) >= known.version) {
      this.position = terms.findLast(({ version }) => version > 0n);
    } else await database.use("write", (session) => session.query(REPORT_LOSS, [known.holder]));
  }

  /** Stores the position. @throws The file system's error. */
  save(): Promise<void> {
    return this.#saves.run(async () => {
      if (this.position !== undefined)
        await writeFileAtomically(this.#file, utf8(formatJson(POSITION.write(this.position))));
    });
  }
}
