import pg from "pg";
import { z } from "zod";

const INSTALL = `
  CREATE TABLE simulation_writes (id serial, writer text, target text);
  CREATE FUNCTION log_write() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO simulation_writes (writer, target) VALUES (current_setting('application_name'), TG_TABLE_NAME);
    RETURN NULL;
  END $$;
  CREATE TRIGGER log_write AFTER INSERT OR UPDATE ON ingested_blocks FOR EACH ROW EXECUTE FUNCTION log_write();
  COMMIT;
  CREATE TRIGGER log_write AFTER INSERT OR UPDATE ON reports FOR EACH ROW EXECUTE FUNCTION log_write();`;

const WRITE = z.object({ writer: z.string(), target: z.enum(["ingested_blocks", "reports"]) });
export type Write = z.infer<typeof WRITE>;

async function query(url: string, text: string): Promise<unknown> {
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  return (await client.query(text).finally(() => client.end())).rows;
}

/** Makes PostgreSQL record which server stores each block and report, independently of the leases. */
export async function installWriteLog(url: string): Promise<void> {
  await query(url, INSTALL);
}

/** Returns the committed writes, oldest first. */
export async function readWriteLog(url: string): Promise<Write[]> {
  return WRITE.array().parse(await query(url, "SELECT writer, target FROM simulation_writes ORDER BY id"));
}
