import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";

/** Emits `service-worker.js` with the names of the built files, so that the page also loads without a connection. */
const offlinePage = {
  name: "offline-page",
  enforce: "post",
  generateBundle(_options, bundle) {
    const files = ["./", ...Object.keys(bundle).filter((name) => name !== "index.html")];
    const version = createHash("sha256").update(`${files} ${bundle["index.html"].source}`).digest("hex");
    const script = readFileSync(new URL("service-worker.js", import.meta.url), "utf8");
    const source = `const BUILD = ${JSON.stringify({ version, files })};\n${script}`;
    this.emitFile({ type: "asset", fileName: "service-worker.js", source });
  },
};

export default { plugins: [offlinePage] };
