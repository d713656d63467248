// Smoke test of `./dev cluster`: it sells the demo timetable, and Ctrl-C leaves nothing behind.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { connect } from 'node:net'
import { dirname } from 'node:path'
import { until } from '../cluster/wait.mjs'

function isListening(port) {
  const socket = connect(port, '127.0.0.1')
  return once(socket, 'connect').then(() => true, () => false).finally(() => socket.destroy())
}

/** `command` is the program and its first arguments; `options` are those of spawn. */
export async function tryCluster([program, ...words], options) {
  const child = spawn(program, [...words, '--without', 'kafka,prometheus'], { ...options, stdio: ['ignore', 'pipe', 'inherit'] })
  const exit = once(child, 'exit')
  let output = ''
  child.stdout.on('data', (chunk) => (output += chunk))
  try {
    await until('the addresses', () => output.includes('Ctrl-C') || child.exitCode !== null, { seconds: 600 })
    assert.equal(child.exitCode, null, output)
    const [, url] = output.match(/open +(\S+)/)
    await until('a station of the demo', async () => /北京南/.test(await (await fetch(`${url}/api/v1/stations?q=beijing`)).text()))
  } finally {
    child.kill('SIGINT')
    await exit
  }
  assert.equal(child.exitCode, 0)
  assert.ok(!existsSync(dirname(output.match(/logs +(\S+)/)[1])), 'its folder is removed')
  const ports = [...output.matchAll(/127\.0\.0\.1:(\d+)/g)].map((match) => Number(match[1]))
  assert.equal(ports.length, 11, output)
  for (const port of ports) assert.ok(!(await isListening(port)), `port ${port} is still open`)
}
