/** A request to this worker, which decodes QR codes without blocking the page. */
import { type Effort, findQrCode, type Picture } from "./find-qr-code.ts";

export interface Wanted {
  readonly picture: Picture;
  readonly effort: Effort;
}

addEventListener("message", ({ data }: MessageEvent<Wanted>) => {
  postMessage(findQrCode(data.picture, data.effort));
});
