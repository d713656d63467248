// The benchmarks' payment provider. It shares the cores with the server, so it does the least it can.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { folder } from '../programs.mjs'
import { startNginx } from '../rivals/nginx.mjs'

export const webhookSecret = 'whsec_load'

/** @returns {Promise<{ settings: string[], port: number, stop: () => Promise<unknown> }>} with the flags of `chepiao serve` that use it */
export async function startProvider() {
  const { port, stop } = await startNginx(0)
  const file = join(folder, 'payments.toml')
  writeFileSync(join(folder, 'stripe-key'), 'sk_test_load', { mode: 0o600 })
  writeFileSync(join(folder, 'stripe-webhook'), webhookSecret, { mode: 0o600 })
  writeFileSync(file, `name = "Benchmark"
address = "http://127.0.0.1"
[stripe]
secret_key = "stripe-key"
webhook_secrets = "stripe-webhook"
address = "http://127.0.0.1:${port}/stripe"
`)
  return { settings: ['--payments', file], port, stop }
}
