// The emulated payment providers, for the stories of WeChat Pay.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:net'
import { dirname, join } from 'node:path'
import { program } from '../../test/drill/server.mjs'

export const insideWeChat = 'Mozilla/5.0 (Linux; Android 14) AppleWebKit/537.36 Chrome/122.0 Mobile Safari/537.36 MicroMessenger/8.0.49'

// The emulators and the server must know each other's port before either starts.
async function freePorts(count) {
  const listeners = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'))
  await Promise.all(listeners.map((each) => once(each, 'listening')))
  const ports = listeners.map((each) => each.address().port)
  await Promise.all(listeners.map((each) => once(each.close(), 'close')))
  return ports
}

// They write payments.toml and their keys into `folder`, for a shop that is to listen on `shopPort`.
export async function startProviders(folder) {
  const [shopPort, port] = await freePorts(2)
  const child = spawn(join(dirname(program), 'chepiao_providers'), ['--port', port, '--shop', shopPort, '--settings', folder], { stdio: ['ignore', 'pipe', 'inherit'] })
  await Promise.race([once(child.stdout, 'data'), once(child, 'exit')])
  return { shopPort, url: `http://127.0.0.1:${port}`, stop: () => child.kill() }
}
