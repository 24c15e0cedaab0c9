import type { WalletEngine } from "../engine/engine.ts";
import { type GuardedRoutes, queryOf } from "../pages/guarded-routes.ts";
import { uncertainDepositsPage } from "./deposit-source.ts";
import { pageQuery } from "./feeds.ts";

/** Returns the route that lists outputs that may be either deposits or change. It has no stream and no webhook. */
export function uncertainDepositRoutes(engine: WalletEngine): GuardedRoutes {
  return {
    "GET /deposits/uncertain": async (c) => {
      const { after, limit } = queryOf(c.env.incoming, pageQuery);
      return JSON.stringify(await uncertainDepositsPage(engine, after, limit));
    },
  };
}
