// An SMTP server that takes a while over each reply, may refuse, and is cheap enough to stand beside a benchmark.
import { once } from 'node:events'
import net from 'node:net'

export class DistantMailServer {
  /** Milliseconds before each reply. */
  delay = () => 20
  /** Returns a refusal for "CONNECT", a command's first word or ".", or nothing. */
  refuse = () => undefined
  /** Gets each accepted email's recipient and text. */
  onEmail = () => {}
  connections = 0

  async start() {
    this.listener = net.createServer({ noDelay: true }, (socket) => this.#serve(socket)).listen(0, '127.0.0.1').unref()
    await once(this.listener, 'listening')
    return this
  }

  /** For `chepiao serve`. */
  flags = () => ['--mail-server', `smtp://127.0.0.1:${this.listener.address().port}`, '--mail-without-tls', '--mail-from', 'tickets@example.org', '--site', 'https://tickets.example.org']

  #serve(socket) {
    let [input, to, isInMessage] = ['', '', false]
    /** Returns whether it is accepted. */
    const answer = (step, usual) => {
      const refusal = this.refuse(step)
      const isLast = step === 'QUIT' || (refusal && step === 'CONNECT')
      setTimeout(() => socket.writable && socket[isLast ? 'end' : 'write'](`${refusal ?? usual}\r\n`), this.delay())
      return !refusal
    }
    socket.unref().on('error', () => socket.destroy()).on('data', (bytes) => {
      input += bytes.toString('latin1')
      // It offers no pipelining, so the client waits after each command.
      if (!input.endsWith(isInMessage ? '\r\n.\r\n' : '\r\n')) return
      const [text, step] = [input, isInMessage ? '.' : input.slice(0, 4)]
      input = ''
      if (step === 'RCPT') to = /<(.*)>/.exec(text)[1]
      const isAccepted = answer(step, { DATA: '354 Go on', QUIT: '221 Bye' }[step] ?? '250 OK')
      isInMessage = isAccepted && step === 'DATA'
      if (isAccepted && step === '.') this.onEmail(to, text)
    })
    ++this.connections
    answer('CONNECT', '220 mail.example.org')
  }
}
