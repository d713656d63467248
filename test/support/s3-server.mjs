// A real S3 server on loopback, which checks signatures: rclone, or the program in RCLONE.
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync } from 'node:fs'
import http from 'node:http'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { reservePorts } from '../cluster/ports.mjs'
import { statusOf, until } from '../cluster/wait.mjs'

const [accessKey, secretKey] = ['drill-access-key', 'drill/secret+key-0123456789']

export class S3Server {
  bucket = 'copies'
  /** For `chepiao restore`. */
  environment = { AWS_ACCESS_KEY_ID: accessKey, AWS_SECRET_ACCESS_KEY: secretKey }

  static async start(folder) {
    const server = new S3Server()
    server.objects = join(folder, 's3', server.bucket)
    mkdirSync(server.objects, { recursive: true })
    const rclone = process.env.RCLONE ?? execFileSync('bash', [new URL('../../tools/rclone.sh', import.meta.url).pathname], { encoding: 'utf8' }).trim()
    server.port = (await reservePorts())()
    server.endpoint = `http://127.0.0.1:${server.port}`
    // Tests change the files behind its back, so it must soon forget their names. With 0s it would spin.
    const flags = ['--addr', `127.0.0.1:${server.port}`, '--auth-key', `${accessKey},${secretKey}`, '--dir-cache-time', '1s', '--etag-hash', '', '--config', '']
    server.process = spawn(rclone, ['serve', 's3', join(folder, 's3'), ...flags], { stdio: 'ignore' })
    await until('the S3 server', () => statusOf(server.port, '/'))
    return server
  }

  /** The values of the console's section. */
  settings = (prefix, endpoint = this.endpoint) => ({ endpoint, bucket: this.bucket, prefix, access_key: accessKey, secret_key: secretKey })

  /**
   * A way to the server with its own `endpoint`. Set its `fault` to "away", "slow", "full" or "flaky", which fails every third request.
   * `writes` counts what is not a GET. With `versions`, a set, deleted keys stay there until their version is deleted. With `isLocked`, that
   * is refused, and so is an upload without a checksum.
   */
  async openLink() {
    const link = { fault: undefined, writes: 0, requests: 0 }
    const proxy = http.createServer(async (request, response) => {
      const { method, url: path, headers } = request
      if (method !== 'GET') ++link.writes
      if (link.fault === 'away') return request.socket.destroy()
      if (link.fault === 'slow') await sleep(3000)
      const answer = (status, text) => once(request.resume(), 'end').then(() => response.writeHead(status).end(text))
      const refuse = (status, code) => answer(status, `<Error><Code>${code}</Code><Message>Refused by the test</Message></Error>`)
      if (link.fault === 'full' && method === 'PUT') return refuse(507, 'QuotaExceeded')
      if (link.fault === 'flaky' && ++link.requests % 3 === 0) return refuse(503, 'SlowDown')
      if (link.isLocked && method === 'PUT' && !headers['content-md5']) return refuse(400, 'InvalidRequest')
      if (link.versions) {
        const { pathname, searchParams } = new URL(path, link.endpoint)
        const key = pathname.slice(this.bucket.length + 2)
        const versions = [...link.versions].map((each) => `<Version><Key>${each}</Key><VersionId>1</VersionId></Version>`)
        if (searchParams.has('versions')) return answer(200, `<ListVersionsResult>${versions.join('')}</ListVersionsResult>`)
        if (searchParams.has('versionId')) return link.isLocked ? refuse(403, 'AccessDenied') : answer(link.versions.delete(key) ? 204 : 404)
        if (method === 'DELETE') link.versions.add(key)
      }
      const marker = link.versions && method === 'DELETE' ? { 'x-amz-delete-marker': 'true' } : {}
      const onward = http.request({ host: '127.0.0.1', port: this.port, method, path, headers }, (reply) => reply.pipe(response.writeHead(reply.statusCode, { ...reply.headers, ...marker })))
      request.pipe(onward.on('error', () => response.destroy()))
      response.on('close', () => onward.destroy())
    })
    await once(proxy.listen(0, '127.0.0.1').unref(), 'listening')
    return Object.assign(link, { endpoint: `http://127.0.0.1:${proxy.address().port}` })
  }

  stop = () => this.process.kill('SIGKILL')
}
