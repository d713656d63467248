// A demo server, a watch client that talks only to it, and a webhook receiver.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { createServer, request } from 'node:http'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { newFolder, program, removeFolder } from '../../../test/drill/server.mjs'
import { closeNow, startServer } from '../console/server.mjs'

export const consolePassword = 'console-password'

export async function until(what, read) {
  for (const deadline = Date.now() + 60_000; Date.now() < deadline; await sleep(50)) {
    const value = read()
    if (value) return value
  }
  assert.fail(`timed out waiting for ${what}`)
}

async function listen(handler) {
  const server = createServer(handler)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return { url: `http://127.0.0.1:${server.address().port}`, close: () => closeNow(server) }
}

// With VITE_URL, the page comes from that development server, so a story runs without a build.
const serveLivePage = (viteUrl, clientUrl) =>
  listen((incoming, outgoing) => {
    const { method, headers, url } = incoming
    const target = /^\/(api\/|login$)/.test(url) ? clientUrl + url : new URL(headers.accept?.includes('text/html') ? '/watch.html' : url, viteUrl)
    const forwarded = request(target, { method, headers }, (response) => response.pipe(outgoing.writeHead(response.statusCode, response.headers)))
    incoming.pipe(forwarded.on('error', () => outgoing.destroy()))
  })

export async function startWatchClient() {
  const cleanups = []
  const stop = async () => {
    for (const cleanup of cleanups.splice(0).reverse()) await cleanup()
  }
  try {
    const shop = await startServer({ flags: ['--wire12306', '127.0.0.1:0'] })
    const folder = newFolder('watch-console')
    cleanups.push(shop.stop, () => removeFolder(folder))
    const [, host] = await until('the 12306 port', () => /12306\s+(https:\/\/127\.0\.0\.1:\d+)\s/.exec(shop.program.output))

    // Without `hosts` the client would talk to the real 12306.
    writeFileSync(join(folder, 'settings.toml'), `hosts = ["${host}"]
trusted = "${join(shop.program.data, 'wire12306.pem')}"
interval = 2

[console]
listen = "127.0.0.1:0"
password = "${consolePassword}"
`)
    const client = spawn(program, ['watch', 'run', '--folder', folder], { stdio: ['ignore', 'pipe', 'inherit'] })
    const exit = once(client, 'exit')
    const stopClient = () => (client.kill(), exit)
    cleanups.push(stopClient)
    let output = ''
    client.stdout.on('data', (part) => (output += part))
    const [, clientUrl] = await until('the console', () => /console\s+(http:\S+)\s/.exec(output))

    const delivered = []
    const webhook = await listen(async (incoming, outgoing) => {
      delivered.push(await json(incoming))
      outgoing.end()
    })
    const proxy = process.env.VITE_URL && (await serveLivePage(process.env.VITE_URL, clientUrl))
    cleanups.push(webhook.close, () => proxy?.close?.())
    return { url: proxy ? proxy.url : clientUrl, folder, shop, webhook: { url: webhook.url, delivered }, stopClient, stop }
  } catch (error) {
    await stop()
    throw error
  }
}
