/** The codes that the client adds to the service's. The API reference shows these descriptions. */
export const CLIENT_ERRORS = {
  Unreachable: "No complete response arrived in time. The service may still have received the request.",
  BadResponse:
    "The response came from something other than an active wallet service, such as a proxy or a standby.",
  InvalidWebhook: "`verifyWebhook` rejected a message that is not genuine.",
} satisfies Record<string, string>;
