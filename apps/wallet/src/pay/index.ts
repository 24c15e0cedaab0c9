import type { Pages } from "../navigation/page-table.ts";
import { GiftsPage } from "./gifts/gifts-page.tsx";
import { PayPage } from "./pay-page.tsx";

export const pages: Pages = { pay: PayPage, gifts: GiftsPage };
