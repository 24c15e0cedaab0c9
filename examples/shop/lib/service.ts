import { createServiceClient } from "@mobilecoin-ts/client/service";

export const serviceUrl = process.env.SERVICE_URL ?? "http://localhost:9090";
export const shopUrl = process.env.SHOP_URL ?? "http://localhost:3000";

export const service = createServiceClient({ url: serviceUrl, apiKey: process.env.SERVICE_API_KEY });
