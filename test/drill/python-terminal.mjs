// Python programs, and a relay to the server through which a drill stops them at an exact step.
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import http from 'node:http'
import { delimiter, join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'

const root = fileURLToPath(new URL('../..', import.meta.url))
export const example = (name) => join(root, 'clients/python/examples', name)
export const helper = (name) => join(root, 'test/drill/python', name)

// `python3` may be a version manager's script, which costs more than Python's own start.
let interpreter

export class Python {
  output = ''
  errors = ''

  // -S leaves out site-packages. Without `withPackage`, only the standard library and the drill's modules are left.
  constructor(folder, words, env = {}, { withPackage = true } = {}) {
    interpreter ??= execFileSync('python3', ['-c', 'import sys; print(sys.executable)'], { encoding: 'utf8' }).trim()
    const path = [helper(''), ...(withPackage ? [join(root, 'clients/python/src')] : [])].join(delimiter)
    const python = { PYTHONPATH: path, no_proxy: '*' }
    this.launch = () => spawn(interpreter, ['-S', ...words], { cwd: folder, env: { ...process.env, ...python, ...env } })
  }

  start() {
    this.process = this.launch()
    this.process.stdout.on('data', (part) => (this.output += part))
    this.process.stderr.on('data', (part) => (this.errors += part))
    this.ended = once(this.process, 'close').then(([code]) => code)
    return this
  }

  stop(signal = 'SIGKILL') {
    this.process?.kill(signal)
    return this.ended
  }

  async printed() {
    if ((await this.start().ended) !== 0) throw new Error(`a Python program failed: ${this.errors}`)
    return this.output
  }
}

// Each hook is awaited, and drops the call by returning true.
export async function openRelay(port, { onRequest = () => false, onResponse }) {
  const server = http.createServer(async (request, response) => {
    try {
      const body = await buffer(request)
      const call = { path: request.url, headers: request.headers, fields: request.method === 'POST' ? JSON.parse(body) : {} }
      if (await onRequest(call)) return response.destroy()
      const upstream = http.request({ host: '127.0.0.1', port, method: request.method, path: request.url, headers: request.headers })
      response.on('close', () => upstream.destroy())
      const [answer] = await once(upstream.end(body), 'response')
      upstream.on('error', () => response.destroy())
      const content = await buffer(answer)
      if (await onResponse(call, JSON.parse(content))) return response.destroy()
      response.writeHead(answer.statusCode, answer.headers).end(content)
    } catch {
      response.destroy() // One of the two ends was killed.
    }
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `http://127.0.0.1:${server.address().port}`,
    close() {
      server.closeAllConnections()
      server.close()
    },
  }
}
