import { ServiceClientError, verifyWebhook } from "@mobilecoin-ts/client/service";
import { deliverIfPaid } from "../../../lib/orders.ts";

export async function POST(request: Request): Promise<Response> {
  try {
    const event = await verifyWebhook(request, process.env.WEBHOOK_SECRET);
    if (event.topic === "invoices") deliverIfPaid(event.data.invoice);
    // The service repeats the message until it receives this response.
    return new Response();
  } catch (error) {
    if (error instanceof ServiceClientError) return new Response(error.message, { status: 401 });
    throw error;
  }
}
