// The shop of an earlier release, in front of today's API.
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer, request } from 'node:http'
import { extname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { gzipSync } from 'node:zlib'

const root = fileURLToPath(new URL('../..', import.meta.url))
const types = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css', '.json': 'application/json', '.svg': 'image/svg+xml', '.woff2': 'font/woff2' }

// Builds the web application of a commit, once, and returns the folder of its files.
export function buildShop(commit) {
  const home = join(root, `build/baseline-web-${commit}`)
  if (!existsSync(join(home, 'built'))) {
    mkdirSync(home, { recursive: true })
    const script = 'git archive "$1" | tar -x -C "$2" && cd "$2/web" && npm ci --no-audit --no-fund && npm run build'
    execFileSync('bash', ['-o', 'pipefail', '-c', script, '-', commit, home], { cwd: root, stdio: ['ignore', 2, 2] })
    writeFileSync(join(home, 'built'), '')
  }
  return join(home, 'web/dist')
}

function readFiles(folder, prefix = '') {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const [path, name] = [join(folder, entry.name), `${prefix}/${entry.name}`]
    return entry.isDirectory() ? readFiles(path, name) : [[name, gzipSync(readFileSync(path))]]
  })
}

// Serves the files of `folder`, if any, and passes every other request on to the program at `port`.
export async function serveShop(port, folder) {
  const files = new Map(folder ? readFiles(folder) : [])
  const server = createServer((incoming, outgoing) => {
    const { method, headers, url } = incoming
    const path = headers.accept?.includes('text/html') ? '/index.html' : url.split('?')[0]
    if (files.has(path)) return void outgoing.writeHead(200, { 'content-type': types[extname(path)] ?? 'application/octet-stream', 'content-encoding': 'gzip' }).end(files.get(path))
    const forwarded = request({ host: '127.0.0.1', port, path: url, method, headers }, (response) => response.pipe(outgoing.writeHead(response.statusCode, response.headers)))
    incoming.pipe(forwarded.on('error', () => outgoing.destroy()))
    outgoing.on('close', () => forwarded.destroy())
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return server
}
