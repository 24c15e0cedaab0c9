import { ui } from "@mobilecoin-ts/ui/locales/es";
import type { Catalog } from "../catalog.ts";
import { accounts } from "./accounts.ts";
import { home } from "./home.ts";
import { pay } from "./pay.ts";
import { settings } from "./settings.ts";
import { start } from "./start.ts";

export const catalog = { ui, ...accounts, ...home, ...pay, ...settings, ...start } satisfies Catalog;
