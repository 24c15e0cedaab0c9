import { onTestFinished, test } from "vitest";
import { hasPostgres, temporaryPostgres } from "../../testkit/postgres/temporary-postgres.ts";
import { checkFinalCancellations } from "./exchange.ts";

test.skipIf(!hasPostgres())("a restricted key makes final cancellations on PostgreSQL", async () => {
  const postgres = temporaryPostgres();
  onTestFinished(() => postgres[Symbol.dispose]());
  await checkFinalCancellations({ databaseUrl: postgres.url });
});
