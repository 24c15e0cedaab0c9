/** Writes the operator manual's table of ingest errors. */
import { writeFileSync } from "node:fs";
import { buildMessagesPage, MESSAGES_PAGE } from "./ingest-errors.ts";

writeFileSync(MESSAGES_PAGE, buildMessagesPage());
