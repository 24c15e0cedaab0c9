import { readProcedure } from "./procedure.ts";
import type { Step } from "./terminal.ts";

/** The variables of every separate Fog server. The short expiry window lets a test observe a key's expiry. */
export const FOG_SETTINGS = {
  MC_LEDGER_DB: "node1/ledger",
  MC_PUBKEY_EXPIRY_WINDOW: "4",
  MC_POLL_INTERVAL_MS: "50",
  MC_USER_CAPACITY: "65536",
  MC_AUTOMATIC_FAILOVER: "true",
};

export const FOG_ADMIN_PORTS = [8622, 8641, 8642, 8655, 8660];

const run = (commands: string): Step => ({ isServer: false, commands });
const serve = (commands: string): Step => ({ isServer: true, commands });

/**
 * Returns the steps that add separate Fog servers to the first hour's validators, in the same terminal, which needs
 * `DATABASE_URL`. The treasury's wallet service then pays 1 MOB to a Fog account in a second service. The terminal
 * keeps the functions `ask` and `pay`, and the account ids `TREASURY` and `PHONE`.
 */
export function listSeparateFogSteps(): Step[] {
  return [
    ...Object.entries(FOG_SETTINGS).map(([name, value]) => run(`export ${name}=${value}`)),
    run("mobilecoin fog-sql-recovery-db-migrations"),
    ...readProcedure("fog-certificates.md#create-report-certificates").steps,
    serve(
      "mobilecoin fog-report-server --client-listen-uri insecure-fog://127.0.0.1:4622/ --admin-listen-uri insecure-mca://127.0.0.1:8622/ --signing-chain chain.pem --signing-key report.key",
    ),
    run("export MC_PEERS=insecure-igp://localhost:4631/,insecure-igp://localhost:4632/"),
    serve(
      "mobilecoin fog-ingest-server --local-node-id localhost:4631 --peer-listen-uri insecure-igp://127.0.0.1:4631/ --client-listen-uri insecure-fog-ingest://127.0.0.1:4641/ --admin-listen-uri insecure-mca://127.0.0.1:8641/ --state-file server1.state $ENCLAVE",
    ),
    serve(
      "mobilecoin fog-ingest-server --local-node-id localhost:4632 --peer-listen-uri insecure-igp://127.0.0.1:4632/ --client-listen-uri insecure-fog-ingest://127.0.0.1:4642/ --admin-listen-uri insecure-mca://127.0.0.1:8642/ --state-file server2.state $ENCLAVE",
    ),
    run("mobilecoin fog-ingest-client --uri insecure-fog-ingest://localhost:4641/ activate"),
    serve(
      "mobilecoin fog-view --client-responder-id localhost:4655 --client-listen-uri insecure-fog-view://127.0.0.1:4655/ --admin-listen-uri insecure-mca://127.0.0.1:8655/ --omap-capacity 10000 $ENCLAVE",
    ),
    serve(
      "mobilecoin fog-ledger --client-responder-id localhost:4660 --client-listen-uri insecure-fog-ledger://127.0.0.1:4660/ --admin-listen-uri insecure-mca://127.0.0.1:8660/ --omap-capacity 10000 --oblivious-outputs 10000 $ENCLAVE",
    ),

    run(String.raw`mobilecoin network describe --name Example --trusted-identities trusted.json --development-root attestation/development-root.pem \
  --node insecure-mc://localhost:4711/ insecure-mc://localhost:4712/ insecure-mc://localhost:4713/ insecure-mc://localhost:4714/ \
  --fog-view insecure-fog-view://localhost:4655/ --fog-ledger insecure-fog-ledger://localhost:4660/ \
  --fog-report insecure-fog://localhost:4622 --fog-authority root.pem > wallets.json`),
    serve(
      "MC_PASSWORD=practice mobilecoin wallet-service --network wallets.json --wallet-db treasury --listen-port 4670 --no-mobilecoind --no-api-key",
    ),
    serve(
      "MC_PASSWORD=practice env -u MC_LEDGER_DB mobilecoin wallet-service --network wallets.json --wallet-db phone --listen-port 4671 --no-mobilecoind --no-api-key --no-verify-blocks",
    ),
    run(String.raw`ask() {
  curl -sS http://localhost:$1/wallet/v2 -H 'Content-Type: application/json' -d "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"$2\",\"params\":$3}"
}
PHRASE=$(sed 's/.*"mnemonic":"\([^"]*\).*/\1/' accounts/accounts/treasury.json)
FOG="{\"report_url\":\"insecure-fog://localhost:4622\",\"report_id\":\"\",\"authority_spki\":\"$(cat authority.spki)\"}"
ask 4670 import_account "{\"mnemonic\":\"$PHRASE\"}" > treasury.json
ask 4671 create_account "{\"fog_info\":$FOG}" > phone.json
TREASURY=$(sed 's/.*"account":{"id":"\([^"]*\).*/\1/' treasury.json)
PHONE=$(sed 's/.*"account":{"id":"\([^"]*\).*/\1/' phone.json)`),
    run(String.raw`pay() {
  ask 4670 build_and_submit_transaction "{\"account_id\":\"$TREASURY\",\"recipient_public_address\":\"$1\",\"amount\":{\"value\":\"1000000000000\",\"token_id\":\"0\"}}"
}
pay $(sed 's/.*"main_address":"\([^"]*\).*/\1/' phone.json) | grep transaction_log
until ask 4671 get_account_status "{\"account_id\":\"$PHONE\"}" | grep '"unspent":"1000000000000"'; do sleep 0.5; done`),
  ];
}
