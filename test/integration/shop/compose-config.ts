import { execFileSync } from "node:child_process";
import { z } from "zod";

const service = z.object({
  image: z.string(),
  environment: z.record(z.string(), z.string()),
  ports: z.array(z.object({ host_ip: z.string().optional(), published: z.string(), target: z.number() })),
  volumes: z.array(z.object({ type: z.string(), source: z.string(), target: z.string() })),
});

const project = z.object({
  services: z.strictObject({
    wallet: service.extend({
      command: z.array(z.string()),
      healthcheck: z.object({ test: z.tuple([z.literal("CMD")], z.string()) }),
      secrets: z.tuple([z.object({ source: z.literal("passphrase"), target: z.string() })]),
    }),
    proxy: service,
  }),
  secrets: z.object({ passphrase: z.object({ file: z.string() }) }),
});

/** Returns the shop's Compose file as Compose resolves it, which needs no engine. Throws if Compose rejects the file. */
export function readComposeConfig(directory: string, env = process.env): z.infer<typeof project> {
  const options = { cwd: directory, env, encoding: "utf8", stdio: "pipe" } as const;
  return project.parse(JSON.parse(execFileSync("docker-compose", ["config", "--format", "json"], options)));
}
