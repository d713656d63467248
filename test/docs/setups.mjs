// Fixtures for the examples: what each page assumes its reader has (`before`), and checks of the results (`after`).
import { generateKeyPairSync } from 'node:crypto'
import { cpSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../../tools/reference/repository.mjs'

const api = 'http://127.0.0.1:8080/api/v1'

async function importDemo(shell) {
  cpSync(join(root, 'demo'), join(shell.cwd, 'timetable'), { recursive: true })
  await shell.run('chepiao import native timetable --data data')
}

async function startServer(shell) {
  await importDemo(shell)
  await shell.run('chepiao serve --data data')
}

const credentials = (name) => `"username": "${name}", "password": "a long password"`

const signUp = (shell, name) =>
  shell.run(`curl -fsS ${api}/accounts -H 'Idempotency-Key: ${name}' \\
    --json '{${credentials(name)}, "email": "${name}@example.org"}'`)

const saveAdminToken = (shell, name) =>
  shell.run(`ADMIN_TOKEN=$(curl -fsS ${api}/sessions --json '{${credentials(name)}}' | jq -er .token)`)

function writeGtfsFeed(shell) {
  const feed = {
    'agency.txt': 'agency_name,agency_url,agency_timezone\nValley Railway,https://example.org,Asia/Shanghai',
    'stops.txt': 'stop_id,stop_name,stop_lat,stop_lon\nNOR,Northport,31.0,121.0\nSOU,Southgate,30.0,121.0',
    'routes.txt': 'route_id,route_short_name,route_type\nvalley,V,2',
    'trips.txt': 'route_id,service_id,trip_id\nvalley,daily,V1',
    'stop_times.txt':
      'trip_id,arrival_time,departure_time,stop_id,stop_sequence\n' +
      'V1,08:00:00,08:00:00,NOR,1\nV1,09:00:00,09:00:00,SOU,2',
    'calendar.txt':
      'service_id,monday,tuesday,wednesday,thursday,friday,saturday,sunday,start_date,end_date\n' +
      `daily,1,1,1,1,1,1,1,${new Date().getFullYear() - 1}0101,${new Date().getFullYear() + 1}1231`,
  }
  mkdirSync(join(shell.cwd, 'feed'))
  for (const [name, text] of Object.entries(feed)) shell.write(join('feed', name), `${text}\n`)
}

function writePaymentKeys(shell) {
  const { privateKey, publicKey } = generateKeyPairSync('rsa', {
    modulusLength: 2048,
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
    publicKeyEncoding: { type: 'spki', format: 'pem' },
  })
  for (const name of ['alipay-private.pem', 'apiclient_key.pem']) shell.write(name, privateKey)
  for (const name of ['alipay-public.pem', 'pub_key.pem']) shell.write(name, publicKey)
  shell.write('wechat-api-key', 'k'.repeat(32))
  shell.write('stripe-key', 'sk_live_example')
  shell.write('stripe-webhook', 'whsec_example')
}

const quickstart = { after: (shell) => shell.run('[[ $(head -c 5 ticket.pdf) == %PDF- ]]') }

export const setups = {
  'docs/quickstart.md': quickstart,
  'docs/quickstart.zh.md': quickstart,
  'docs/operations/install-and-configure.md': {
    before: writeGtfsFeed,
    async after(shell) {
      shell.write('mail-password', 'secret\n')
      await shell.run('chepiao serve --data data --config mail.toml --metrics-public')
      await shell.run('curl -fsS http://127.0.0.1:8080/metrics | grep chepiao_letters_waiting')
    },
  },
  'docs/operations/backup-and-recovery.md': { before: startServer },
  'docs/operations/changing-the-catalog.md': { before: startServer },
  'docs/operations/monitoring-and-overload.md': { before: startServer },
  'docs/operations/payments.md': {
    async before(shell) {
      await importDemo(shell)
      writePaymentKeys(shell)
    },
    after: (shell) =>
      shell.run(`curl -fsS ${api}/settings |
        jq -e '.payment_methods | contains(["alipay", "wechat_pay", "stripe"]) and (contains(["sandbox"]) | not)'`),
  },
  'docs/operations/accounts-and-access.md': {
    async before(shell) {
      await startServer(shell)
      await signUp(shell, 'alice')
      await signUp(shell, 'bob')
      await saveAdminToken(shell, 'alice')
    },
    after: (shell) => shell.run(`curl -fsS ${api}/settings | grep 'Staff sign-in'`),
  },
  'docs/operations/security-and-privacy.md': {
    async before(shell) {
      await startServer(shell)
      await signUp(shell, 'alice')
      await shell.run('chepiao staff appoint alice --data data')
      await saveAdminToken(shell, 'alice')
    },
  },
}
