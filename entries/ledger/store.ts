export {
  type ActiveMintConfig,
  type ActiveMintConfigs,
  type AppendListener,
  LedgerStore,
  type OpenLedgerOptions,
} from "@mobilecoin-ts/ledger-store";
