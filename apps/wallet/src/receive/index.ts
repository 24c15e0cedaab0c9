import type { Pages } from "../navigation/page-table.ts";
import { ReceivePage } from "./receive-page.tsx";

export const pages: Pages = { receive: ReceivePage };
