/** `npm run simulate`: runs a simulation, or the nightly runs of several. */
import { runCatalog } from "./programs/run-catalog.ts";
import { SIMULATIONS } from "./programs/simulations.ts";

await runCatalog(SIMULATIONS);
