export type { HttpServer, RequestHead, RequestPolicyOptions } from "@mobilecoin-ts/service/http";
