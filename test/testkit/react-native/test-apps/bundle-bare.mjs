/** Usage: node bundle-bare.mjs ENTRY OUTPUT MISSING. Bundles for iOS as React Native's own CLI does. */
import { createRequire } from "node:module";
import { getDefaultConfig, mergeConfig } from "@react-native/metro-config";
import Metro from "metro";

const [entry, out, missing] = process.argv.slice(2);
const config = mergeConfig(getDefaultConfig(process.cwd()), {
  watchFolders: [process.cwd()],
  resolver: { blockList: new RegExp(`/node_modules/(?:${missing})/`) },
  serializer: {
    getModulesRunBeforeMainModule: () => [createRequire(import.meta.url).resolve("react-native/setup-env")],
  },
});
await Metro.runBuild(config, { entry, out, platform: "ios", dev: false, minify: false });
