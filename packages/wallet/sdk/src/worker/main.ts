/** The entry point of the wallet's web worker. */
import { serveWallets } from "./serve-wallets.ts";

serveWallets();
