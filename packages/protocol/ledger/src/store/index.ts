// The store is a separate Node.js package. This entry point re-exports it for compatibility.
export * from "@mobilecoin-ts/ledger-store";
