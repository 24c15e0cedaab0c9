import type { Pages } from "../shell/page-table.ts";
import { ReceivePage } from "./receive-page.tsx";

export const pages: Pages = { receive: ReceivePage };
