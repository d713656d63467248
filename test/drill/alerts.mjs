// An administrator hears of problems through a real mail server, and a monitor gets the heartbeat.
import { once } from 'node:events'
import { rmSync, writeFileSync } from 'node:fs'
import http from 'node:http'
import { join } from 'node:path'
import { until } from '../cluster/wait.mjs'
import { startSmtpServer } from '../support/smtp_server.mjs'
import { Client } from './client.mjs'
import { importLine, newFolder, removeFolder, run, Server } from './server.mjs'

export const title = 'Alerts and the heartbeat'

const address = 'chief@example.org'

async function checkHeartbeat({ check, admin, health, server }, monitor, pings) {
  const url = `http://127.0.0.1:${monitor.address().port}/ping/`
  const wrong = await admin('POST', 'connections/heartbeat/test', { values: { url: `${url}unknown` } })
  check('the test gives the status of a wrong URL', wrong.body.code === 'connection_test_failed' && /404/.test(wrong.text), wrong.text)
  const saved = await admin('PUT', 'connections/heartbeat', { values: { url: `${url}the-token` } })
  await until('a heartbeat after that of the test', () => pings.length >= 2)
  await until('the dashboard to show it', async () => (await health('heartbeat')).text_en === 'OK')
  check('the URL is in no response or log', saved.status === 200 && !(saved.text + server.output).includes('the-token'), saved.text)
  await admin('DELETE', 'connections/heartbeat')
  check('it can be removed', (await health('heartbeat')) === undefined)
}

async function checkBackup({ check, admin, health, server }, smtp, place) {
  const isAbout = (word) => ({ subject }) => new RegExp(`${word}：[^；]*备份`).test(subject)
  await until('the first backup', async () => (await health('backup')).level === 'ok')
  rmSync(place, { recursive: true })
  writeFileSync(place, 'not a folder')
  await admin('POST', 'jobs/backup/run')
  const { text } = await smtp.emailTo(address, isAbout('告警'))
  check('a failed backup is mailed with its cause and a link', text.includes(place) && text.includes('/console/jobs'), text)
  check('the dashboard has the same finding', text.includes((await health('backup')).text_zh), text)
  await server.stop()
  await server.start()
  await until('the checks after the restart', () => /health check backup is critical/.test(server.output))
  await admin('PUT', 'connections/backups', { values: { folder: `${place}-2` } })
  await admin('POST', 'jobs/backup/run')
  await smtp.emailTo(address, isAbout('已恢复'))
  check('a restart has not repeated it', smtp.emails.filter(isAbout('告警')).length === 1)
}

export async function drill(check) {
  const folder = newFolder('alerts')
  importLine(folder, { seats: 100 })
  const pings = []
  const monitor = http.createServer((request, response) => {
    const isKnown = request.url === '/ping/the-token'
    if (isKnown) pings.push(request.method)
    response.writeHead(isKnown ? 200 : 404).end()
  })
  await once(monitor.listen(0, '127.0.0.1'), 'listening')
  const smtp = await startSmtpServer()
  const server = new Server(join(folder, 'data'), '--site', 'https://tickets.example.org')
  let token
  async function call(method, path, body) {
    const client = new Client(server.port)
    try {
      token ??= await client.signIn('chief')
      return await client.call(method, `/api/v1/${path}`, { token, body })
    } finally {
      client.close()
    }
  }
  const admin = (method, path, body) => call(method, `admin/${path}`, body)
  const health = async (name) => (await admin('GET', 'dashboard')).body.health.checks.find((each) => each.name === name)
  try {
    await server.start()
    await call('GET', 'me')
    run('staff', 'appoint', 'chief', '--data', server.data)
    await admin('PUT', 'connections/mail', { values: { server: smtp.url, from: 'tickets@example.org', user: smtp.user, password: smtp.password, trusted_certificates: smtp.certificate } })
    const place = join(folder, 'backups')
    await admin('PUT', 'connections/backups', { values: { folder: place } })
    const scene = { check, admin, health, server }
    await checkHeartbeat(scene, monitor, pings)
    await checkBackup(scene, smtp, place)
  } finally {
    await server.stop()
    monitor.close()
    smtp.stop()
    removeFolder(folder)
  }
}
