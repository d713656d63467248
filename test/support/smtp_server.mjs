// A real SMTP server on a free port, which requires STARTTLS and a password.
import { spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { until } from '../cluster/wait.mjs'
import { newFolder, removeFolder } from '../drill/server.mjs'
import { writeSelfSigned } from './self_signed.mjs'

// `certificate` is the PEM text to trust. An email is { to, subject, text, html, attachments }.
export async function startSmtpServer({ user = 'tickets', password = 'mail-password' } = {}) {
  const folder = newFolder('smtp')
  const { certificate, key } = writeSelfSigned(folder)
  const script = fileURLToPath(new URL('smtp_server.py', import.meta.url))
  const child = spawn('/usr/bin/python3', [script, certificate, key, user, password], { stdio: ['ignore', 'pipe', 'inherit'] })
  process.on('exit', () => child.kill())
  const emails = []
  const port = await new Promise((resolve, reject) => {
    child.on('exit', () => reject(new Error('the SMTP server ended')))
    createInterface(child.stdout).on('line', (line) => (line.startsWith('{') ? emails.push(JSON.parse(line)) : resolve(Number(line))))
  })
  return {
    url: `smtp://127.0.0.1:${port}`, port, user, password, emails,
    certificate: readFileSync(certificate, 'utf8'),
    emailTo: (address, matches = () => true) => until(`an email to ${address}`, () => emails.find((email) => email.to === address && matches(email))),
    stop() {
      child.kill()
      removeFolder(folder)
    },
  }
}
