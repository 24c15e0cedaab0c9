/** Replaces the native modules of React Native and of the `react-native-*` packages. */
import { fromBase64, toBase64 } from "../protocol.ts";
import { callModule, reportError } from "./runtime.ts";
import { call, callSync, platform } from "./system.ts";

declare const HermesInternal: { enqueueJob(job: () => void): void };

interface RequestBody {
  readonly string?: string;
  readonly base64?: string;
}

interface BlobData {
  readonly blobId: string;
}

const WINDOW = { width: 390, height: 844, scale: 3, fontScale: 1 };
const ignore = () => {};
const emitter = { addListener: ignore, removeListeners: ignore };
const constants = (values: object) => ({ getConstants: () => values });
const emit = (event: string, ...data: unknown[]) =>
  callModule("RCTDeviceEventEmitter", "emit", [event, data]);

const blobs = new Map<string, Uint8Array>();
let nextRequest = 1;

/** Sends a request for React Native's `XMLHttpRequest`, on which its `fetch` is built. Only iOS is implemented. */
function sendRequest(
  query: {
    method: string;
    url: string;
    headers: Record<string, string>;
    data: RequestBody;
    responseType: string;
  },
  onId: (id: number) => void,
): void {
  const { method, url, headers, data, responseType } = query;
  const id = nextRequest++;
  const text = data.string === undefined ? null : new TextEncoder().encode(data.string);
  const body = data.base64 === undefined ? text : fromBase64(data.base64);
  onId(id);
  call("fetch", { url, method, headers: Object.entries(headers), body })
    .then(
      (response) => {
        emit(
          "didReceiveNetworkResponse",
          id,
          response.status,
          Object.fromEntries(response.headers),
          response.url,
        );
        if (responseType !== "blob") throw new Error(`unexpected response type ${responseType}`);
        blobs.set(String(id), response.body);
        emit("didReceiveNetworkData", id, { blobId: String(id), offset: 0, size: response.body.length });
        emit("didCompleteNetworkResponse", id, "", false);
      },
      (error: Error) => emit("didCompleteNetworkResponse", id, error.message, false),
    )
    .catch(reportError);
}

export const turboModules: Record<string, object> = {
  AppState: { ...emitter, ...constants({ initialAppState: "active" }), getCurrentAppState: ignore },
  BlobModule: {
    ...constants({}),
    addNetworkingHandler: ignore,
    createFromParts: ignore,
    release: (id: string) => blobs.delete(id),
  },
  DeviceInfo: constants({ Dimensions: { window: WINDOW, screen: WINDOW } }),
  ExceptionsManager: { reportException: ({ message }: Error) => reportError(message) },
  FileReaderModule: {
    readAsText: async ({ blobId }: BlobData) => new TextDecoder().decode(blobs.get(blobId)),
    readAsDataURL: async ({ blobId }: BlobData) => `data:;base64,${toBase64(blobs.get(blobId)!)}`,
  },
  ImageLoader: {},
  KeyboardObserver: emitter,
  NativeDOMCxx: { linkRootNode: () => ({}), getParentNode: () => null },
  NativeMicrotasksCxx: { queueMicrotask: (job: () => void) => HermesInternal.enqueueJob(job) },
  NativePerformanceCxx: { now: () => Date.now(), timeOrigin: () => 0 },
  // Every flag has its default value.
  NativeReactNativeFeatureFlagsCxx: new Proxy({}, { get: () => ignore }),
  Networking: { ...emitter, sendRequest, abortRequest: ignore },
  PlatformConstants: constants({
    reactNativeVersion: { major: 0, minor: 0, patch: 0 },
    ...(platform === "ios" ? { osVersion: "18.0", interfaceIdiom: "phone" } : { Version: 35 }),
  }),
  RNCSafeAreaContext: constants({
    initialWindowMetrics: {
      insets: { top: 0, right: 0, bottom: 0, left: 0 },
      frame: { x: 0, y: 0, ...WINDOW },
    },
  }),
  RNCWebViewModule: { shouldStartLoadWithLockIdentifier: ignore },
  RNGetRandomValues: { getRandomBase64: (length: number) => toBase64(callSync("random", length)) },
  SourceCode: constants({ scriptURL: "file:///main.jsbundle" }),
  StatusBarManager: {
    ...emitter,
    ...constants({ HEIGHT: 0 }),
    ...{ setStyle: ignore, setHidden: ignore, setColor: ignore, setTranslucent: ignore },
  },
};
