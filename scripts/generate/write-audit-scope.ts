/** Updates the table of security-critical code. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { SCOPE } from "./audit-scope/areas.ts";
import { AUDIT_PAGE, buildAuditPage } from "./audit-scope/table.ts";

const root = join(import.meta.dirname, "../..");
writeFileSync(join(root, AUDIT_PAGE), buildAuditPage(root, SCOPE));
