import { writeFileSync } from "node:fs";
import { buildReferenceIndex, REFERENCE_INDEX } from "./reference-index.ts";

writeFileSync(REFERENCE_INDEX, buildReferenceIndex());
