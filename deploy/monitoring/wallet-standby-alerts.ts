import type { AlertGroup } from "./alert.ts";

export const walletStandbyAlerts: AlertGroup = {
  name: "wallet-standby",
  title: "Wallet service with PostgreSQL",
  alerts: [
    {
      name: "WalletDatabaseIsUnreachable",
      when: "wallet_service_database_up == 0",
      lasting: "1m",
      severity: "critical",
      summary: "{{ $labels.instance }} cannot use its wallet database",
      todo: "The service's log gives the reason. See [PostgreSQL](../operators/postgresql.md#troubleshooting). The service cannot serve or take over until the database is reachable, and then recovers automatically.",
      example: { 'wallet_service_database_up{instance="w"}': "0x30" },
    },
    {
      name: "WalletDatabaseLostWrites",
      when: "wallet_service_database_lost_writes == 1",
      lasting: "0m",
      severity: "critical",
      summary: "The wallet database of {{ $labels.instance }} has lost writes, so the service has stopped",
      todo: "PostgreSQL failed over to a lagging replica or was restored. Follow [the recovery steps](../wallet-service/standby.md#if-the-database-loses-writes).",
      example: { 'wallet_service_database_lost_writes{instance="w"}': "1x30" },
    },
    {
      name: "NoActiveWalletService",
      when: "min by (network, job) (wallet_service_standby) == 1",
      lasting: "2m",
      severity: "critical",
      summary: "Every wallet service is a standby, so no deposits are reported and no withdrawals are sent",
      todo: "Either no service can use the database, or a service that Prometheus does not scrape holds the [lease](../wallet-service/standby.md#on-several-machines). Give each wallet its own Prometheus job, because this alert considers the services of one job.",
      example: {
        'wallet_service_standby{job="w",instance="a"}': "1x30",
        'wallet_service_standby{job="w",instance="b"}': "1x30",
      },
    },
  ],
};
