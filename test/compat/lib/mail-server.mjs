// A mock SMTP server. `replyTo(recipient)` returns the status code for RCPT TO.
import { once } from 'node:events'
import net from 'node:net'
import { createInterface } from 'node:readline'

export class MailServer {
  attempts = [] // recipients
  delivered = [] // {to, text}

  constructor(replyTo) {
    this.replyTo = replyTo
  }

  async start() {
    this.listener = net.createServer((socket) => this.serve(socket)).listen(0, '127.0.0.1').unref()
    await once(this.listener, 'listening')
    return this
  }

  // For `chepiao serve`.
  flags() {
    return [
      '--mail-server', `smtp://127.0.0.1:${this.listener.address().port}`, '--mail-without-tls',
      '--mail-from', 'Example Rail <tickets@example.org>', '--site', 'https://tickets.example.org',
    ]
  }

  serve(socket) {
    let to
    let lines // of the message, while it is being received
    const reply = (code) => socket.write(`${code} mock\r\n`)
    const onLine = (line) => {
      if (lines && line !== '.') return lines.push(line)
      if (lines) {
        this.delivered.push({ to, text: lines.join('\n') })
        lines = undefined
        return reply(250)
      }
      if (line.startsWith('RCPT')) {
        to = /<(.*)>/.exec(line)[1]
        this.attempts.push(to)
        return reply(this.replyTo(to))
      }
      if (line === 'DATA') lines = []
      return reply({ DATA: 354, QUIT: 221 }[line] ?? 250)
    }
    // Connections break whenever the test kills the sender.
    socket.unref().on('error', () => socket.destroy())
    createInterface({ input: socket, crlfDelay: Infinity }).on('line', onLine).on('error', () => socket.destroy())
    reply(220)
  }
}
