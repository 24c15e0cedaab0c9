/** Writes the reference of the Helm chart's values. */
import { writeFileSync } from "node:fs";
import { buildHelmValuesPage, HELM_VALUES_PAGE } from "./helm-values-page.ts";

writeFileSync(HELM_VALUES_PAGE, buildHelmValuesPage());
