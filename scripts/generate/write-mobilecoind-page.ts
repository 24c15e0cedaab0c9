/** Writes the reference of mobilecoind's API. */
import { writeFileSync } from "node:fs";
import { buildMobilecoindPage, MOBILECOIND_PAGE } from "./mobilecoind-page.ts";

writeFileSync(MOBILECOIND_PAGE, buildMobilecoindPage());
